package io.flotilla.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ToleranceTest {
  @ParameterizedTest
  @CsvSource({"a b c, a b c, ''", "a b c, a b, a b", "a, a, a", "a b c d e, a b c d, ''", "a b c d, a b c, a b c",
      "a b c, a b d, a b",             // a learner does not count
      "a b c/c d e, a b c d, c d",     // joint: each half needs its majority
      "a b c, a, a b c"})              // without a majority, it needs all
  void aGroupNeedsTheVotersOfItsLastMajority(String halves, String upToDate, String needed) {
    Tolerance group = new Tolerance("g1", Stream.of(halves.split("/")).map(half -> Set.of(half.split(" "))).toList(),
        Set.of(upToDate.split(" ")), Optional.empty());

    assertThat(Stream.of("a", "b", "c", "d", "e").filter(group::needs).collect(Collectors.joining(" "))).isEqualTo(needed);
  }

  @Test
  void aGroupNeedsItsLeaderWhileFailoverWaits() {
    Set<String> voters = Set.of("a", "b", "c.witness");
    Tolerance group = new Tolerance("g1", List.of(voters), voters, Optional.of("b"));

    assertThat(voters.stream().filter(group::needs)).containsExactly("b");
  }
}
