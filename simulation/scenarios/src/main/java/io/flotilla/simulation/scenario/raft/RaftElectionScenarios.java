package io.flotilla.simulation.scenario.raft;

import static io.flotilla.simulation.law.LawBroken.require;
import static io.flotilla.simulation.scenario.raft.RaftProbes.ELECTION;

import io.flotilla.raft.PeerId;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.LinkConditions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** RE: leader election (lab 3A). */
public final class RaftElectionScenarios {
  private static final int MANY_ROUNDS = 9;
  private static final int MANY_CUT = 3;

  private RaftElectionScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        RaftStory.of("RE1", "InitialElection", 3, LinkConditions.RELIABLE, RaftElectionScenarios::initialElection),
        RaftStory.of("RE2", "ReElection", 3, LinkConditions.RELIABLE, RaftElectionScenarios::reElection),
        RaftStory.of("RE3", "ManyElections", 7, LinkConditions.RELIABLE, RaftElectionScenarios::manyElections));
  }

  private static void initialElection(Simulation simulation, RaftProbes raft) {
    PeerId leader = raft.findLeader();
    simulation.advance(Duration.ofMillis(50));
    long term = raft.checkSameTerm();
    require(term >= 1, "One term", "the term must be at least 1, but is %d", term);
    simulation.advance(ELECTION.multipliedBy(2));
    // Without faults a leader is never deposed here: processes do not pause, and no message is lost.
    require(raft.checkSameTerm() == term, "One term", "the term changed although no server lost its leader");
    require(raft.findLeader().equals(leader), "One term", "%s no longer leads", leader);
  }

  private static void reElection(Simulation simulation, RaftProbes raft) {
    PeerId first = raft.findLeader();
    simulation.disconnect(first);
    PeerId second = raft.findLeader();
    simulation.reconnect(first);
    PeerId leader = raft.findLeader();
    require(leader.equals(second), "Leader stickiness", "%s returned, and %s no longer leads", first, second);
    simulation.disconnect(leader);
    PeerId another = raft.after(leader, 1);
    simulation.disconnect(another);
    simulation.advance(ELECTION.multipliedBy(2));
    raft.checkNoLeader();
    simulation.reconnect(another);
    PeerId _ = raft.findLeader();
    simulation.reconnect(leader);
    PeerId _ = raft.findLeader();
  }

  private static void manyElections(Simulation simulation, RaftProbes raft) {
    PeerId _ = raft.findLeader();
    List<PeerId> peers = new ArrayList<>(simulation.peers());
    for (int round = 0; round < MANY_ROUNDS; round++) {
      Set<PeerId> cut = new TreeSet<>();
      for (int draw = 0; draw < MANY_CUT; draw++) {
        cut.add(peers.get(simulation.world().random().nextInt(peers.size())));
      }
      cut.forEach(simulation::disconnect);
      PeerId _ = raft.findLeader();
      cut.forEach(simulation::reconnect);
    }
    PeerId _ = raft.findLeader();
  }
}
