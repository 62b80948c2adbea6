package io.flotilla.kv.salvage;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.kv.Key;
import io.flotilla.kv.KvRequest;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VerdictsTest {
  /** A transaction writes "a" in g1 and "z" in g2. Its commands are two of Prepare, two of Commit, and two of Forget. */
  @ParameterizedTest(name = "after {0} commands, g2 is {1}")
  @CsvSource(textBlock = """
      1, whole,    '',  false
      1, minority, '',  true
      1, lost,     '',  true
      2, whole,    a z, false
      2, minority, a z, false
      2, behind,   '',  true
      2, lost,     '',  true
      3, whole,    a z, false
      3, lost,     a,   false
      4, behind,   a z, false
      5, whole,    a z, false
      """)
  void anOpenTransactionEndsAsItsVotesSay(int commands, String g2, String written, boolean isListed) throws IOException {
    Groups groups = new Groups();
    groups.split("m");
    new SteppedMove(groups, "m", "g2").finish();
    SteppedTransaction transaction =
        new SteppedTransaction(groups, new KvRequest.Batch(List.of(Groups.append("a", "1"), Groups.append("z", "1"))));
    IntStream.range(0, commands).forEach(_ -> transaction.advance());
    Journal second = groups.group("g2");
    Stream<Replica> left = switch (g2) {
      case "whole" -> Stream.of(second.majority());
      case "minority" -> Stream.of(second.minority(second.length()));
      case "behind" -> Stream.of(second.minority(second.length() - 1));
      default -> Stream.empty();
    };

    Salvage salvage = Groups.salvage(Stream.concat(Stream.of(groups.group("g1").majority()), left));

    assertThat(String.join(" ", Groups.valuesOf(salvage).keySet())).isEqualTo(written);
    assertThat(salvage.undecided())
        .isEqualTo(isListed
            ? List.of(new Verdicts.Undecided(transaction.id(), List.of(Key.of("a")), List.of("g2"))) : List.of());
  }

  @Test
  void aPartThatOnlyALaggingReplicaStillHasIsListed() throws IOException {
    Groups groups = new Groups();
    groups.split("m");
    new SteppedMove(groups, "m", "g2").finish();
    SteppedTransaction transaction =
        new SteppedTransaction(groups, new KvRequest.Batch(List.of(Groups.append("a", "1"), Groups.append("z", "1"))));
    IntStream.range(0, 6).forEach(_ -> transaction.advance());
    Journal second = groups.group("g2");

    Salvage salvage = Groups.salvage(Stream.of(groups.group("g1").majority(), second.minority(second.length() - 2)));

    assertThat(salvage.undecided()).containsExactly(new Verdicts.Undecided(transaction.id(), List.of(Key.of("z")), List.of("g1")));
  }
}
