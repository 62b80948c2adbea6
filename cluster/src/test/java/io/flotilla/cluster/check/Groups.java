package io.flotilla.cluster.check;

import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.Members;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/** Entries of the registry for tests. */
final class Groups {
  static final long DESIRED_NUMBER = 7;

  private Groups() {}

  static GroupEntry of(String id, String voters, boolean isSettled) {
    Members members = Members.ofVoters(List.of(voters.split(" ", -1)));
    return new GroupEntry(id, 1, "", members.voters(), members, DESIRED_NUMBER, members, isSettled, new TreeMap<>(), new TreeSet<>(),
        false, false);
  }

  static GroupEntry ofThree() {
    return of("g1", "n1 n2 n3", true);
  }
}
