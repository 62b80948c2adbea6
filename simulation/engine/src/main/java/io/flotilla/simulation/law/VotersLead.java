package io.flotilla.simulation.law;

import io.flotilla.raft.Membership;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;

/**
 * Learners do not campaign. A leader that is not in C_new "steps down (returns to follower state) once it has committed" it (§6). Until then, a
 * server that is not in C_new may still campaign, because it may be the only one that can win (thesis §4.2.2).
 */
public final class VotersLead implements Law {
  @Override
  public void stepped(Stepped stepped) {
    RaftState after = stepped.after();
    Membership latest = after.log().membership();
    switch (after.role()) {
      case Role.PreCandidate _, Role.Candidate _ -> Law.require(
          after.log().membershipsFrom(after.commitIndex()).stream().anyMatch(membership -> membership.isVoter(stepped.peer())),
          "Voters lead: %s campaigns, but is not a voter of %s, nor of an earlier membership that may be in force", stepped.peer(), latest);
      case Role.Leader leader -> {
        boolean committed = after.log().membershipIndex() <= after.commitIndex()
            && after.log().termAt(after.commitIndex()) == after.currentTerm();   // otherwise it does not know what is committed
        Law.require(!committed || latest.isVoter(stepped.peer()) || leader.transfer().isPresent(),
            "Voters lead: %s still leads, although %s is committed", stepped.peer(), latest);
      }
      case Role.Follower _ -> { }
    }
  }
}
