package io.flotilla.simulation.scenario.raft;

import io.flotilla.raft.PeerId;
import io.flotilla.raft.Role;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.Network;
import io.flotilla.simulation.world.Node;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Scripted runs in which a server has answers or entries that look sufficient, but must not count. */
public final class QuorumPitfallScenarios {
  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final Duration A_MOMENT = Duration.ofMillis(30);
  private static final Delay FAST = Delay.micros(50, 150);
  /** All requests are lost, so the sender cannot campaign. */
  private static final LinkConditions ONLY_ANSWERS = new LinkConditions(FAST, FAST, 1, 0, 0, 0);
  /** The same, and each reply takes several election timeouts. */
  private static final LinkConditions ONLY_LATE_ANSWERS = new LinkConditions(FAST, Delay.millis(4000, 4100), 1, 0, 0, 0);

  private QuorumPitfallScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        RaftStory.of("PF66", "VoteOfEarlierTerm", 3, LinkConditions.RELIABLE, QuorumPitfallScenarios::voteOfEarlierTerm),
        RaftStory.of("PF67", "OnlyOldVotersAnswer", 5, LinkConditions.RELIABLE, QuorumPitfallScenarios::onlyOldVotersAnswer),
        RaftStory.of("PF68", "DeposedLeaderHasMore", 3, LinkConditions.RELIABLE, QuorumPitfallScenarios::deposedLeaderHasMore));
  }

  /** A vote arrives during the candidate's next candidacy, of which the voter has not heard (§5.1). */
  private static void voteOfEarlierTerm(Simulation simulation, RaftProbes raft) {
    PeerId leader = raft.findLeader();
    simulation.runUntil(Simulation::converged, LIMIT);
    PeerId candidate = raft.after(leader, 1);
    Node asks = simulation.node(candidate);
    Node votes = simulation.node(raft.after(leader, 2));
    Network network = simulation.world().network();
    simulation.crash(leader);
    network.setConditions(votes, asks, ONLY_ANSWERS);
    awaitNextCandidacy(simulation, candidate);
    network.setConditions(votes, asks, ONLY_LATE_ANSWERS);
    simulation.advance(A_MOMENT);
    network.setConditions(votes, asks, ONLY_ANSWERS);
    awaitNextCandidacy(simulation, candidate);
    network.cut(asks, votes);
    expectNoLeaderUntilHealed(simulation, raft);
  }

  private static void awaitNextCandidacy(Simulation simulation, PeerId peer) {
    long term = simulation.term(peer);
    RaftProbes.await(simulation, peer, "campaign", state -> state.currentTerm() > term && state.role() instanceof Role.Candidate);
  }

  /** In C_old,new, a majority of C_old alone confirms no read and keeps no leader (§6). */
  private static void onlyOldVotersAnswer(Simulation simulation, RaftProbes raft) {
    PeerId leader = raft.findLeader();
    simulation.runUntil(Simulation::converged, LIMIT);
    List<PeerId> next = List.of(raft.after(leader, 1), raft.after(leader, 2));
    CompletionStage<?> _ = simulation.client().changeMembership(leader, next, List.of());
    RaftProbes.await(simulation, leader, "enter C_old,new", state -> state.membership().isJoint());
    next.forEach(simulation::disconnect);
    CompletionStage<?> _ = simulation.client().read(leader);
    expectNoLeaderUntilHealed(simulation, raft);
  }

  private static void expectNoLeaderUntilHealed(Simulation simulation, RaftProbes raft) {
    simulation.advance(LIMIT);
    raft.checkNoLeader();
    simulation.heal();
    simulation.expectService(LIMIT);
  }

  /** A deposed leader has its own entries at all indexes that its successor sends. It must replace them (§5.3). */
  private static void deposedLeaderHasMore(Simulation simulation, RaftProbes raft) {
    PeerId deposed = raft.findLeader();
    simulation.runUntil(Simulation::converged, LIMIT);
    simulation.disconnect(deposed);
    List.of("a", "b", "c", "d").forEach(command -> raft.start(deposed, command));
    simulation.advance(LIMIT);
    simulation.reconnect(deposed);
    simulation.runUntil(Simulation::converged, LIMIT);
  }
}
