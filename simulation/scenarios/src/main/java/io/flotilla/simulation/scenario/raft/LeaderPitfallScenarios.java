package io.flotilla.simulation.scenario.raft;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.raft.Effect.ChangeOutcome;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import io.flotilla.raft.actor.ReplicaStatus;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.DiskConditions;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.Network;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** Scripted runs that random tests rarely find: elections, transfers and the end of a leadership. */
public final class LeaderPitfallScenarios {
  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final Duration A_MOMENT = Duration.ofMillis(30);
  private static final int DEATHS = 10;
  /** Five random timeouts are closer together than this only once in some hundred million runs. */
  private static final Duration LEAST_SPREAD = Duration.ofMillis(2);

  /** All requests are lost, and each reply takes longer than the longest election timeout. */
  private static final LinkConditions LATE_ANSWERS =
      new LinkConditions(Delay.micros(50, 150), Delay.millis(750, 800), 1, 0, 0, 0);

  /** A request takes longer than the time limit of a leadership transfer, and longer than a membership change. */
  private static final LinkConditions LATE_QUESTIONS =
      new LinkConditions(Delay.millis(2000, 2500), Delay.micros(50, 150), 0, 0, 0, 0);

  /** Replies take 30 to 40 ms, requests are fast. */
  private static final LinkConditions SLOW_ANSWERS =
      new LinkConditions(Delay.micros(50, 150), Delay.millis(30, 40), 0, 0, 0, 0);
  private static final double SLOW_CLOCK = 0.01;
  private static final Duration ANSWER_ON_ITS_WAY = Duration.ofMillis(100);

  private LeaderPitfallScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        new Scenario("PF1", "Figure8StepByStep", LeaderPitfallScenarios::figure8),
        RaftStory.of("PF13", "TransferToTheDead", 3, LinkConditions.RELIABLE, "", LeaderPitfallScenarios::transferToTheDead),
        RaftStory.of("PF17", "LeftOutVoterCampaigns", 3, LinkConditions.RELIABLE, LeaderPitfallScenarios::leftOutVoterCampaigns),
        RaftStory.of("PF21", "LeaverHandsOver", 3, LinkConditions.RELIABLE, LeaderPitfallScenarios::leaverHandsOver),
        RaftStory.of("PF23", "QuestionsCross", 3, LinkConditions.RELIABLE,
            "flotilla.raft { election-timeout-min = 350 ms, election-timeout-max = 351 ms }", LeaderPitfallScenarios::questionsCross),
        RaftStory.of("PF24", "OnlyOneCanWin", 5, LinkConditions.RELIABLE, LeaderPitfallScenarios::onlyOneCanWin),
        new Scenario("PF25", "LeaverComesBack", LeaderPitfallScenarios::leaverComesBack),
        RaftStory.of("PF26", "TimeoutsAreSpread", 5, LinkConditions.RELIABLE, LeaderPitfallScenarios::timeoutsAreSpread),
        RaftStory.of("PF27", "NothingStaysCounted", 3, LinkConditions.RELIABLE, LeaderPitfallScenarios::nothingStaysCounted),
        RaftStory.of("PF37", "LeaverIsAskedForMore", 3, LinkConditions.RELIABLE, LeaderPitfallScenarios::leaverIsAskedForMore),
        RaftStory.of("PF48", "VotesComeLate", 3, LinkConditions.RELIABLE, LeaderPitfallScenarios::votesComeLate),
        new Scenario("PF49", "TransfersRefused", LeaderPitfallScenarios::transfersRefused),
        RaftStory.of("PF52", "ToldTooLate", 3, LinkConditions.RELIABLE, LeaderPitfallScenarios::toldTooLate),
        RaftStory.of("PF60", "PromiseOutlivesTheTerm", 3, LinkConditions.RELIABLE,
            "flotilla.raft { election-timeout-min = 350 ms, election-timeout-max = 420 ms }",
            LeaderPitfallScenarios::promiseOutlivesTheTerm),
        new Scenario("PF61", "DeposedLeaderIsAskedForMembers", LeaderPitfallScenarios::deposedLeaderIsAskedForMembers),
        RaftStory.of("PF62", "RemovedLeaderHandsOver", 3, LinkConditions.RELIABLE, LeaderPitfallScenarios::removedLeaderHandsOver));
  }

  /**
   * Figure 8 of the paper. (a) S1 leads, and its entry is on only one other server. (b) S1 crashes, and a server without the entry becomes
   * leader and appends its own entry. (c) That server is cut off. S1 returns, leads again and replicates its old entry to a majority. (d) S1
   * crashes before it has replicated an entry of its new term. Now the leader of (b) may win and replace the old entry, so that entry must not
   * have been committed.
   */
  private static void figure8(World world) {
    Simulation simulation = Simulation.in(world).peers(5).start();
    RaftProbes raft = new RaftProbes(simulation);
    PeerId first = raft.findLeader();
    PeerId second = raft.after(first, 1);
    PeerId third = raft.after(first, 2);
    PeerId fourth = raft.after(first, 3);
    PeerId fifth = raft.after(first, 4);
    List.of(third, fourth, fifth).forEach(simulation::disconnect);
    raft.start(first, "old");                      // (a)
    simulation.advance(A_MOMENT);
    simulation.crash(first);
    simulation.crash(second);
    List.of(third, fourth, fifth).forEach(simulation::reconnect);
    awaitLeader(simulation, List.of(third, fourth, fifth));
    PeerId rival = simulation.leader().orElseThrow();
    simulation.peers().stream().filter(peer -> !peer.equals(rival) && simulation.isUp(peer)).forEach(simulation::disconnect);
    raft.start(rival, "rival");                    // (b)
    simulation.advance(A_MOMENT);
    simulation.crash(rival);
    simulation.restart(first);
    simulation.restart(second);
    simulation.peers().stream().filter(peer -> simulation.isUp(peer) && !simulation.isConnected(peer)).forEach(simulation::reconnect);
    awaitLeader(simulation, List.of(first, second, third, fourth, fifth));
    PeerId again = simulation.leader().orElseThrow();
    simulation.node(again).crashAfterSending(4);   // (c), (d): at some point while it replicates
    boolean _ = simulation.until(() -> !simulation.isUp(again), LIMIT);
    simulation.restart(rival);
    simulation.advance(LIMIT);
    if (!simulation.isUp(again)) {
      simulation.restart(again);
    }
    simulation.runUntil(Simulation::converged, LIMIT);
  }

  private static void awaitLeader(Simulation simulation, List<PeerId> among) {
    require(simulation.until(() -> simulation.leader().filter(among::contains).filter(simulation::isConnected).isPresent(), LIMIT),
        "Progress", "none of %s leads", among);
  }

  /** A leader tries to transfer its leadership to a server that is down. It must remain leader and accept commands as before (thesis §3.10). */
  private static void transferToTheDead(Simulation simulation, RaftProbes raft) {
    PeerId leader = raft.findLeader();
    PeerId dead = raft.after(leader, 1);
    simulation.crash(dead);
    CompletionStage<?> _ = simulation.client().transferLeadership(leader, dead);
    simulation.advance(RaftProbes.ELECTION);
    simulation.expectService(LIMIT);
  }

  /** C_new makes {@code voter} the only voter. Its author crashed when only {@code learner} had received C_new. */
  private record Shrinking(PeerId author, PeerId learner, PeerId voter, Membership next) {
    static Shrinking begin(Simulation simulation, RaftProbes raft) {
      PeerId author = raft.findLeader();
      PeerId learner = raft.after(author, 1);
      PeerId voter = raft.after(author, 2);
      Membership next = Membership.of(List.of(voter), List.of(author, learner));
      CompletionStage<?> _ = simulation.client().changeMembership(author, next.voters(), next.learners());
      raft.awaitEntered(author, next);
      simulation.world().network().cut(simulation.node(author), simulation.node(voter));
      raft.awaitEntered(learner, next);
      simulation.advance(A_MOMENT);
      simulation.crash(author);
      return new Shrinking(author, learner, voter, next);
    }
  }

  /**
   * C_new turns all but one voter into learners, and reaches only a learner before its leader crashes. The logs with C_new are longer than the
   * log of the remaining voter, so that voter cannot win under C_old,new. One of the learners must campaign, or there is never a leader again
   * (thesis §4.2.2).
   */
  private static void leftOutVoterCampaigns(Simulation simulation, RaftProbes raft) {
    Shrinking group = Shrinking.begin(simulation, raft);
    require(simulation.until(() -> simulation.watch().leads(group.voter) && raft.isIn(group.voter, group.next), LIMIT), "Progress",
        "%s does not lead%n%s", group.voter, simulation.describe());
    simulation.heal();
    simulation.runUntil(Simulation::converged, LIMIT);
  }

  /**
   * In such a group the learner leads until C_new is committed. Meanwhile it is asked to transfer its leadership. The successor removes it from the
   * group without having sent it a message. So the learner knows no leader and does not campaign. The caller must still get an answer.
   */
  private static void leaverHandsOver(Simulation simulation, RaftProbes raft) {
    Shrinking group = Shrinking.begin(simulation, raft);
    PeerId leaver = group.learner;
    PeerId voter = group.voter;
    Network network = simulation.world().network();
    await(simulation, leaver, "lead", role -> role instanceof Role.Leader);
    network.cut(simulation.node(voter), simulation.node(leaver));
    CompletionStage<?> _ = simulation.client().transferLeadership(leaver, voter);
    await(simulation, leaver, "hand over", role -> role instanceof Role.Leader leading && leading.transfer().isPresent());
    network.restoreLink(simulation.node(voter), simulation.node(leaver));
    await(simulation, leaver, "step down", role -> role instanceof Role.Follower);
    network.cut(simulation.node(voter), simulation.node(leaver));
    await(simulation, voter, "lead", role -> role instanceof Role.Leader);
    CompletionStage<?> _ = simulation.client().changeMembership(voter, List.of(voter), List.of(group.author));
    raft.awaitEntered(voter, Membership.of(List.of(voter), List.of(group.author)));
    simulation.heal();
    simulation.runUntil(Simulation::converged, LIMIT);
    simulation.expectService(LIMIT);
  }

  /**
   * In such a group the leading learner is asked for another membership change, which must wait until C_new is committed. By then the learner is
   * no longer leader. It must not report that the other change is done.
   */
  private static void leaverIsAskedForMore(Simulation simulation, RaftProbes raft) {
    Shrinking group = Shrinking.begin(simulation, raft);
    PeerId leaver = group.learner;
    Network network = simulation.world().network();
    await(simulation, leaver, "lead", role -> role instanceof Role.Leader);
    network.cut(simulation.node(group.voter), simulation.node(leaver));
    CompletionStage<?> _ = simulation.client().changeMembership(leaver, simulation.peers(), List.of());
    await(simulation, leaver, "accept the change", role -> role instanceof Role.Leader leading && leading.change().isPresent());
    simulation.heal();
    await(simulation, leaver, "step down", role -> role instanceof Role.Follower);
    simulation.runUntil(Simulation::converged, LIMIT);
    simulation.expectService(LIMIT);
  }

  /**
   * Both survivors detect the leader's failure in the same millisecond. One of them yields to the other, so no vote is split. Each crash costs
   * one term and one election timeout.
   */
  private static void questionsCross(Simulation simulation, RaftProbes raft) {
    PeerId leader = raft.findLeader();
    for (int death = 0; death < DEATHS; death++) {
      long term = simulation.term(leader);
      simulation.crash(leader);
      PeerId dead = leader;
      leader = raft.findLeader();
      require(simulation.term(leader) == term + 1, "One election", "%s crashed in term %d, and %s leads in term %d", dead, term, leader,
          simulation.term(leader));
      simulation.restart(dead);
      simulation.runUntil(Simulation::converged, LIMIT);
    }
  }

  /**
   * Three of five servers are left, so all three must vote for the same candidate. Two of them cannot reach each other. Only the third can win,
   * even if one of the two would normally have priority.
   */
  private static void onlyOneCanWin(Simulation simulation, RaftProbes raft) {
    PeerId leader = raft.findLeader();
    simulation.runUntil(Simulation::converged, LIMIT);
    simulation.crash(leader);
    List<PeerId> others = simulation.peers().stream().filter(peer -> !peer.equals(leader)).sorted().toList();
    simulation.crash(others.getFirst());
    Node one = simulation.node(others.get(2));
    Node other = simulation.node(others.get(3));
    simulation.world().network().cut(one, other);
    simulation.world().network().cut(other, one);
    await(simulation, others.get(1), "lead", role -> role instanceof Role.Leader);
    simulation.heal();
    simulation.runUntil(Simulation::converged, LIMIT);
  }

  /**
   * A new member becomes leader and then removes itself. C_old,new is committed, but C_new is only in its own log when it crashes, so no other
   * server can win. After its restart it does not know what is committed. It is a voter in neither its first nor its latest membership, but it
   * must campaign.
   */
  private static void leaverComesBack(World world) {
    Simulation simulation = Simulation.in(world).peers(2).spares(1).start();
    RaftProbes raft = new RaftProbes(simulation);
    PeerId stays = raft.findLeader();
    PeerId leaves = simulation.peers().last();
    simulation.await(simulation.client().changeMembership(stays, List.of(stays, leaves), List.of()));
    simulation.await(simulation.client().transferLeadership(stays, leaves));
    await(simulation, leaves, "lead", role -> role instanceof Role.Leader);
    CompletionStage<?> _ = simulation.client().changeMembership(leaves, List.of(stays), List.of());
    require(simulation.until(() -> simulation.state(stays).orElseThrow().membership().isJoint(), LIMIT), "Progress",
        "%s does not enter C_old,new", stays);
    world.network().cut(simulation.node(leaves), simulation.node(stays));
    raft.awaitEntered(leaves, Membership.ofVoters(List.of(stays)));
    simulation.advance(A_MOMENT);
    simulation.crash(leaves);
    simulation.heal();
    await(simulation, stays, "lead", role -> role instanceof Role.Leader);
    simulation.runUntil(Simulation::converged, LIMIT);
    simulation.expectService(LIMIT);
  }

  /**
   * A leader refuses a transfer to a learner, during another transfer, and during a membership change (thesis §3.10). It reports the refusal and
   * remains leader.
   */
  private static void transfersRefused(World world) {
    Simulation simulation = Simulation.in(world).peers(3).spares(1).start();
    PeerId leader = new RaftProbes(simulation).findLeader();
    PeerId learner = simulation.peers().last();
    List<PeerId> others = simulation.peers().stream().filter(peer -> !peer.equals(leader) && !peer.equals(learner)).toList();
    PeerId follower = others.getFirst();
    PeerId dead = others.getLast();
    simulation.await(simulation.client().changeMembership(leader, List.of(leader, follower, dead), List.of(learner)));
    requireRefused(simulation, leader, learner);
    simulation.crash(dead);
    CompletionStage<ChangeOutcome> first = simulation.client().transferLeadership(leader, dead);
    await(simulation, leader, "hand over", role -> role instanceof Role.Leader leading && leading.transfer().isPresent());
    requireRefused(simulation, leader, follower);
    require(!(simulation.await(first) instanceof ChangeOutcome.Done), "Truthful outcomes", "%s reports a transfer to %s, which is down", leader,
        dead);
    simulation.crash(learner);
    CompletionStage<?> _ = simulation.client().changeMembership(leader, List.of(leader, follower, dead, learner), List.of());
    await(simulation, leader, "accept the change", role -> role instanceof Role.Leader leading && leading.change().isPresent());
    requireRefused(simulation, leader, follower);
    simulation.restart(dead);
    simulation.restart(learner);
    simulation.runUntil(Simulation::converged, LIMIT);
    simulation.expectService(LIMIT);
  }

  /**
   * A leader tells a server to campaign, but the message takes seconds. Meanwhile the leader gives up the transfer, and the server becomes a
   * learner. When the message arrives, the server must not campaign.
   */
  private static void toldTooLate(Simulation simulation, RaftProbes raft) {
    PeerId leader = raft.findLeader();
    PeerId target = raft.after(leader, 1);
    PeerId other = raft.after(leader, 2);
    simulation.runUntil(Simulation::converged, LIMIT);
    Network network = simulation.world().network();
    network.setConditions(simulation.node(leader), simulation.node(target), LATE_QUESTIONS);
    CompletionStage<ChangeOutcome> transfer = simulation.client().transferLeadership(leader, target);
    await(simulation, leader, "hand over",
        role -> role instanceof Role.Leader leading && leading.transfer().filter(Role.Transfer::told).isPresent());
    network.setConditions(simulation.node(leader), simulation.node(target), LinkConditions.RELIABLE);
    ChangeOutcome _ = simulation.await(transfer);
    ChangeOutcome _ = simulation.await(simulation.client().changeMembership(leader, List.of(leader, other), List.of(target)));
    simulation.advance(LATE_QUESTIONS.requestDelay().max());
    simulation.runUntil(Simulation::converged, LIMIT);
    simulation.expectService(LIMIT);
  }

  /**
   * A voter hears from its leader, so it promises not to vote for a while. Then a late reply of a candidate raises the voter's term. The
   * candidate's own vote request was delayed by its slow disk. The voter must keep its promise in the new term too.
   */
  private static void promiseOutlivesTheTerm(Simulation simulation, RaftProbes raft) {
    PeerId leader = raft.findLeader();
    Node candidate = simulation.node(raft.after(leader, 1));
    Node voter = simulation.node(raft.after(leader, 2));
    simulation.runUntil(Simulation::converged, LIMIT);
    candidate.disk().become(new DiskConditions(Delay.millis(180, 200), Delay.micros(20, 100), DiskConditions.Space.ENOUGH));
    simulation.world().network().setConditions(candidate, voter, SLOW_ANSWERS);
    simulation.disconnect(leader);
    simulation.runUntil(_ -> isCandidate(simulation, raft.after(leader, 1)) || simulation.watch().leads(raft.after(leader, 2)), LIMIT);
    if (!isCandidate(simulation, raft.after(leader, 1))) {
      // The voter has timed out first and won, so the story begins again.
      simulation.heal();
      promiseOutlivesTheTerm(simulation, raft);
      return;
    }
    boolean _ = simulation.until(() -> isCampaigning(simulation, raft.after(leader, 2)), ANSWER_ON_ITS_WAY);
    simulation.reconnect(leader);
    simulation.world().network().cut(simulation.node(leader), candidate);
    simulation.advance(A_MOMENT);
    simulation.disconnect(leader);
    simulation.advance(LIMIT);
    simulation.heal();
    simulation.runUntil(Simulation::converged, LIMIT);
  }

  /**
   * A leader is cut off, and its successor adds a member. Then the old leader is asked for the original membership, which it still has. It must
   * not reply that this membership is in force. Otherwise the caller would delete the new member's data.
   */
  private static void deposedLeaderIsAskedForMembers(World world) {
    Simulation simulation = Simulation.in(world).peers(3).spares(1).start();
    PeerId former = new RaftProbes(simulation).findLeader();
    PeerId added = simulation.peers().last();
    List<PeerId> first = simulation.peers().stream().filter(peer -> !peer.equals(added)).toList();
    List<PeerId> others = first.stream().filter(peer -> !peer.equals(former)).toList();
    simulation.runUntil(Simulation::converged, LIMIT);
    others.forEach(other -> {
      world.network().cut(simulation.node(former), simulation.node(other));
      world.network().cut(simulation.node(other), simulation.node(former));
    });
    // Its clock nearly stands still, so it does not step down before the change is done.
    simulation.node(former).runClockAt(SLOW_CLOCK);
    awaitLeader(simulation, others);
    PeerId leader = others.stream().filter(simulation.watch()::leads).findFirst().orElseThrow();
    ChangeOutcome changed = simulation.await(simulation.client().changeMembership(leader, simulation.peers(), List.of()));
    require(changed instanceof ChangeOutcome.Done, "Progress", "%s cannot add a member: %s", leader, changed);
    require(simulation.watch().leads(former), "Progress", "%s has stepped down already", former);
    CompletionStage<ChangeOutcome> answer = simulation.client().changeMembership(former, first, List.of());
    simulation.advance(A_MOMENT);
    simulation.node(former).runClockAt(1);
    simulation.heal();
    simulation.runUntil(_ -> answer.toCompletableFuture().isDone(), LIMIT);
    simulation.runUntil(Simulation::converged, LIMIT);
  }

  /**
   * A leader that is removed from its group transfers its leadership. So the group accepts commands again long before an election timeout has
   * passed.
   */
  private static void removedLeaderHandsOver(Simulation simulation, RaftProbes raft) {
    PeerId leader = raft.findLeader();
    List<PeerId> others = simulation.peers().stream().filter(peer -> !peer.equals(leader)).toList();
    simulation.runUntil(Simulation::converged, LIMIT);
    ChangeOutcome changed = simulation.await(simulation.client().changeMembership(leader, others, List.of()));
    require(changed instanceof ChangeOutcome.Done, "Progress", "%s cannot leave: %s", leader, changed);
    require(simulation.until(() -> others.stream().anyMatch(simulation.watch()::leads), A_MOMENT), "Prompt handover",
        "none of %s leads within %s", others, A_MOMENT);
    simulation.expectService(LIMIT);
  }

  private static void requireRefused(Simulation simulation, PeerId leader, PeerId target) {
    ChangeOutcome outcome = simulation.await(simulation.client().transferLeadership(leader, target));
    require(outcome instanceof ChangeOutcome.Rejected, "Truthful outcomes", "%s must reject a transfer to %s, but replied %s", leader, target,
        outcome);
  }

  /**
   * Two of three servers are left. The first receives each reply only after its election timeout, and the second cannot reach it with requests.
   * When the votes arrive, the first server has already started another pre-vote. The votes must still make it leader of the term for which they
   * were given.
   */
  private static void votesComeLate(Simulation simulation, RaftProbes raft) {
    PeerId leader = raft.findLeader();
    simulation.runUntil(Simulation::converged, LIMIT);
    Node asks = simulation.node(raft.after(leader, 1));
    Node votes = simulation.node(raft.after(leader, 2));
    simulation.crash(leader);
    simulation.world().network().setConditions(votes, asks, LATE_ANSWERS);
    await(simulation, raft.after(leader, 1), "lead", role -> role instanceof Role.Leader);
    simulation.heal();
    simulation.runUntil(Simulation::converged, LIMIT);
  }

  /**
   * Servers without a leader campaign at different times (§5.2). If two servers campaign at once, one yields to the other, which would hide
   * equal timeouts in other scenarios. So this scenario checks the timeouts directly.
   */
  private static void timeoutsAreSpread(Simulation simulation, RaftProbes raft) {
    simulation.peers().forEach(simulation::disconnect);
    require(simulation.until(() -> isAnyCampaigning(simulation), LIMIT), "Progress", "no server campaigns%n%s", simulation.describe());
    simulation.advance(LEAST_SPREAD);
    require(!simulation.peers().stream().allMatch(peer -> isCampaigning(simulation, peer)), "Spread timeouts",
        "all campaign within %s%n%s", LEAST_SPREAD, simulation.describe());
    raft.checkNoLeader();
  }

  /**
   * Commands and reads succeed, are refused, or are lost with the leadership. In each case they must no longer count against the limit of
   * pending requests. Otherwise the server would refuse more and more requests, until its next restart.
   */
  private static void nothingStaysCounted(Simulation simulation, RaftProbes raft) {
    PeerId leader = raft.findLeader();
    simulation.peers().forEach(peer -> writeAndRead(simulation, peer));
    simulation.advance(A_MOMENT);
    expectNothingCounted(simulation);
    simulation.peers().stream().filter(peer -> !peer.equals(leader)).forEach(follower -> {
      simulation.world().network().cut(simulation.node(leader), simulation.node(follower));
      simulation.world().network().cut(simulation.node(follower), simulation.node(leader));
    });
    writeAndRead(simulation, leader);
    await(simulation, leader, "step down", role -> !(role instanceof Role.Leader));
    simulation.heal();
    simulation.runUntil(Simulation::converged, LIMIT);
    expectNothingCounted(simulation);
  }

  private static void expectNothingCounted(Simulation simulation) {
    for (PeerId peer : simulation.peers()) {
      ReplicaStatus status = simulation.client().status(peer);
      require(status.inFlightBytes() == 0 && status.waitingReads() == 0, "Nothing stays counted", "%s counts %d bytes and %d reads", peer,
          status.inFlightBytes(), status.waitingReads());
    }
  }

  private static void writeAndRead(Simulation simulation, PeerId peer) {
    CompletionStage<?> _ = simulation.client().propose(peer, new byte[] {1});
    CompletionStage<?> _ = simulation.client().read(peer);
  }

  private static boolean isAnyCampaigning(Simulation simulation) {
    return simulation.peers().stream().anyMatch(peer -> isCampaigning(simulation, peer));
  }

  private static boolean isCampaigning(Simulation simulation, PeerId peer) {
    return simulation.state(peer).map(RaftState::role).filter(Role.PreCandidate.class::isInstance).isPresent();
  }

  private static boolean isCandidate(Simulation simulation, PeerId peer) {
    return simulation.state(peer).map(RaftState::role).filter(Role.Candidate.class::isInstance).isPresent();
  }

  private static void await(Simulation simulation, PeerId peer, String what, Predicate<Role> condition) {
    RaftProbes.await(simulation, peer, what, state -> condition.test(state.role()));
  }
}
