package io.flotilla.simulation.law;

import io.flotilla.raft.PeerId;
import io.flotilla.raft.Role;
import java.util.HashMap;
import java.util.Map;

/**
 * Election Safety: at most one leader can be elected in a given term (§5.2). So if a server knows a leader, that server leads in the same term.
 * Otherwise clients would be sent to the wrong server.
 */
public final class ElectionSafety implements Law {
  private final Map<Long, PeerId> leaders = new HashMap<>();

  @Override
  public void stepped(Stepped stepped) {
    if (stepped.after().role() instanceof Role.Leader) {
      PeerId leader = leaders.computeIfAbsent(stepped.after().currentTerm(), _ -> stepped.peer());
      Law.require(leader.equals(stepped.peer()), "Election Safety: %s and %s both lead in term %d", leader, stepped.peer(),
          stepped.after().currentTerm());
    }
    stepped.after().leaderId().ifPresent(known -> Law.require(known.equals(leaders.get(stepped.after().currentTerm())),
        "Election Safety: %s wrongly believes that %s leads in term %d", stepped.peer(), known, stepped.after().currentTerm()));
  }
}
