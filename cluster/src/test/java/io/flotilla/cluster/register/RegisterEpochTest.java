package io.flotilla.cluster.register;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegisterEpochTest {
  /** The epoch after sweeps that begin towards each of these sets, and never end. A letter is a node and its folder. */
  static RegisterEpoch through(String... sets) {
    RegisterEpoch epoch = RegisterEpoch.NONE;
    for (String set : sets) {
      SortedMap<String, String> folders = new TreeMap<>();
      set.chars().mapToObj(Character::toString).forEach(node -> folders.put(node, node));
      epoch = epoch.towards(folders);
    }
    return epoch;
  }

  @ParameterizedTest
  @CsvSource({"abc, ac, true", "abc, a, false", "ab, a, false", "abcdef, abc, false",
      "abc cde, de, false", "abc cde, ab, false", "abc cde, bcd, true",
      "ab ac, ac, true", "abcdef abc, abc, true", "abcdef abc, ab, false",
      "ab cd ef, aef, false", "ab cd ef, adef, true"})
  void aQuorumIsAMajorityOfTheAcceptorsAndHalfOfEachOutgoingSet(String sets, String agreeing, boolean isQuorum) {
    assertThat(through(sets.split(" ")).isQuorum(id -> agreeing.contains(id.node()))).isEqualTo(isQuorum);
  }

  @Test
  void aNodeThatReturnsOrHasAnotherFolderIsAnotherAcceptor() {
    RegisterEpoch next = through("abc", "ab").settled().towards(new TreeMap<>(Map.of("a", "a", "b", "new", "c", "c")));

    assertThat(next.acceptors()).extracting(AcceptorId::firstEpoch).containsExactly(1L, 4L, 4L);
  }

  @Test
  void metaCommitsOnlyTheFirstSuccessorOfAnEpoch() {
    EpochMachine meta = new EpochMachine();
    RegisterEpoch current = through("abc", "ab");

    assertThat(meta.apply(current, new EpochMachine.Advance(through("abc", "bc"))).next()).isEqualTo(current);
    assertThat(meta.apply(current, new EpochMachine.Advance(current.settled())).next()).isEqualTo(current.settled());
  }
}
