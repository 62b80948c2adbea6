package io.flotilla.simulation.law;

import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import java.util.SortedSet;

/**
 * A leader replicates "to all servers in both configurations", and only to those of C_new once C_new is in its log (§6). So its followers are
 * exactly the other members of the latest membership in its log, including learners.
 */
public final class FollowersAreMembers implements Law {
  @Override
  public void stepped(Stepped stepped) {
    RaftState before = stepped.before();
    RaftState after = stepped.after();
    boolean mayChange = stepped.becomesLeader() || !before.log().membership().equals(after.log().membership());
    if (after.role() instanceof Role.Leader leader && mayChange) {
      SortedSet<PeerId> members = after.log().membership().members();
      boolean _ = members.remove(stepped.peer());
      Law.require(leader.followers().keySet().equals(members), "Followers are members: %s sends to %s, but its log says %s",
          stepped.peer(), leader.followers().keySet(), after.log().membership());
    }
  }
}
