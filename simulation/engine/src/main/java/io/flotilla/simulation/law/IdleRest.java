package io.flotilla.simulation.law;

import io.flotilla.raft.Input;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import io.flotilla.raft.Timer;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * A leader begins to rest only if it has no work that needs heartbeats, and only after a heartbeat has carried its commit
 * index. A command, a lease read or a disagreeing follower ends the rest.
 */
public final class IdleRest implements Law {
  private final Map<PeerId, Long> announcedCommits = new HashMap<>();

  @Override
  public void stepped(Stepped stepped) {
    RaftState after = stepped.after();
    if (!after.liveness().isResting()) {
      if (stepped.fired(Timer.HEARTBEAT)) {
        announcedCommits.put(stepped.peer(), after.commitIndex());
      }
      return;
    }
    Law.require(after.observed().hasPulses() && after.role() instanceof Role.Leader && !wakes(stepped.input()),
        "Idle rest: %s, a %s, rests after %s", stepped.peer(), after.role().label(), stepped.input());
    if (!stepped.before().liveness().isResting()) {
      checkIdle(after, (Role.Leader) after.role());
    }
  }

  private static boolean wakes(Input input) {
    return input instanceof Input.Propose || input instanceof Input.Woken
        || (input instanceof Input.Read read && read.mode() == Input.ReadMode.LEASE);
  }

  private void checkIdle(RaftState state, Role.Leader leader) {
    PeerId self = state.self();
    Set<PeerId> full = state.observed().fullDisks();
    Law.require(announcedCommits.getOrDefault(self, 0L) == state.log().lastIndex(),
        "Idle rest: %s rests before its heartbeats have said that %d is committed", self, state.log().lastIndex());
    Law.require(!leader.reads().isServing() && leader.change().isEmpty() && leader.transfer().isEmpty(),
        "Idle rest: %s rests during a read, a change or a transfer: %s", self, leader);
    Law.require(!state.isStalled(), "Idle rest: %s rests while it is stalled", self);
    Law.require(!full.contains(self) && Collections.disjoint(full, leader.followers().keySet()),
        "Idle rest: %s rests while the disks of %s are full", self, full);
  }
}
