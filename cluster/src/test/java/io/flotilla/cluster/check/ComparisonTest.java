package io.flotilla.cluster.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.registry.GroupEntry;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComparisonTest {
  /** Each word has the hashes of one node: a letter for its keys, and one for its leases if it offers them. */
  private static Comparison of(GroupEntry group, String words, String... versions) {
    SortedMap<String, SortedMap<String, String>> hashes = new TreeMap<>();
    for (String word : words.split(" ", -1)) {
      SortedMap<String, String> parts = new TreeMap<>();
      for (int i = 0; i < word.length(); i++) {
        parts.put(List.of("keys", "leases").get(i), word.substring(i, i + 1));
      }
      hashes.put("n" + (hashes.size() + 1), parts);
    }
    return new Comparison(group, 9, hashes, Set.of(versions));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      n1 n2 n3         | aa aa aa       | EQUAL     | ''    | n1, n2, n3 are equal at index 9
      n1               | aa             | EQUAL     | ''    | its only replica with data is readable
      n1 n2 n3         | aa a aa        | FAILED    | ''    | only some offer leases; the rest is equal
      n1 n2 n3         | aa ab aa       | DIFFERENT | n2    | n2 differs from n1, n3 at index 9, in leases
      n1 n2 n3 n4 n5   | ba aa aa aa ac | DIFFERENT | n1 n5 | n1, n5 differ from n2, n3, n4 at index 9, in keys, leases
      n1 n2 n3         | aa ab ba       | DIFFERENT | ''    | no majority agrees: n1 against n2 against n3
      n1 n2 witness-1  | aa ba          | DIFFERENT | ''    | no majority agrees: n1 against n2
      n1 n2 n3 n4      | a a b b        | DIFFERENT | ''    | no majority agrees: n1, n2 against n3, n4
      n1 n2 n3         | b a a b b      | DIFFERENT | n1 n4 n5 | differ from n2, n3
      n1 n2 n3         | 'a a '         | FAILED    | ''    | offer no state
      """)
  void onlyAMajorityOfTheVotersNamesAMinority(String voters, String hashes, CheckVerdict.Outcome outcome, String minority, String text) {
    CheckVerdict verdict = of(Groups.of("g1", voters, true), hashes).verdict();

    assertThat(verdict.outcome()).isEqualTo(outcome);
    assertThat(String.join(" ", verdict.minority())).isEqualTo(minority);
    assertThat(verdict.text()).contains(text);
  }

  @Test
  void aPassSaysIfTheApplicationOffersNothing() {
    assertThat(of(Groups.of("stock_1", "n1 n2 n3", true), "a a a").verdict().text()).contains("own state is not compared");
  }

  @Test
  void acrossVersionsAndChangesOfMembersNoReplicaIsQuarantined() {
    Optional<GroupEntry> now = Optional.of(Groups.ofThree());

    assertThat(of(Groups.ofThree(), "a a b", "1.3.0").obstacleToQuarantine(Optional.empty())).isPresent();
    assertThat(of(Groups.ofThree(), "a a b", "1.3.0").obstacleToQuarantine(now)).isEmpty();
    assertThat(of(Groups.ofThree(), "a a b", "1.3.0", "1.4.0").obstacleToQuarantine(now)).isPresent();
    assertThat(of(Groups.ofThree(), "a a ba", "1.3.0").obstacleToQuarantine(now)).isPresent();
    assertThat(of(Groups.of("g1", "n1 n2 n3", false), "a a b", "1.3.0").obstacleToQuarantine(now)).isPresent();
  }
}
