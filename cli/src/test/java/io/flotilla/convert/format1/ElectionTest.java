package io.flotilla.convert.format1;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raft.EntryLog;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ElectionTest {
  /** A log is {@code node:lastTerm:lastIndex:voters:outgoing}, and a node is one letter. */
  @ParameterizedTest
  @CsvSource({
    "a:2:9:abc: b:2:7:abc:, a, true",
    "a:2:9:abc: b:3:7:abc: c:2:8:abc:, b, true",    // the tail of a deposed leader loses
    "a:2:9:abc:, a, false",
    "a:2:9:abc: b:0:0:abc:, a, false",              // b may have lost writes that only c still has
    "a:0:0:abc: b:0:0:abc:, a, true",               // a group that has never had a leader
    "a:2:9:abc: d:2:9:abc:, a, false",              // a learner does not vote
    "a:2:7:abc: b:2:7:abc: d:2:9:abc:, d, true",    // but it may have the longest log
    "a:2:9:cde:abc b:2:8:abc:, a, false",           // joint: both halves must agree (§6)
    "a:2:9:cde:abc c:2:8:abc: d:2:8:abc:, a, true",
    "a:2:5:abc: b:2:5:abc: d:3:9:def:, d, false",   // a and b have missed their removal
    "a:2:5:abc: d:3:9:def: e:3:8:def:, d, true"})
  void theMostUpToDateLogWinsWithAMajorityOfItsOwnMembers(String logs, String candidate, boolean isWon) {
    SortedMap<String, EntryLog> byNode = new TreeMap<>();
    for (String log : logs.split(" ", -1)) {
      String[] parts = log.split(":", -1);
      Membership members = new Membership(peers(parts[3]), peers(parts[4]), new TreeSet<>());
      byNode.put(parts[0], EntryLog.empty(Long.parseLong(parts[2]), Long.parseLong(parts[1]), members, 0));
    }

    Election election = Election.among(byNode);

    assertThat(election.candidate()).isEqualTo(candidate);
    assertThat(election.isWon()).isEqualTo(isWon);
  }

  private static SortedSet<PeerId> peers(String letters) {
    return new TreeSet<>(letters.chars().mapToObj(Character::toString).map(PeerId::of).toList());
  }
}
