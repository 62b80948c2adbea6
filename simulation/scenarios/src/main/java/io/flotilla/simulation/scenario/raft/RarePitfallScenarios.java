package io.flotilla.simulation.scenario.raft;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Situations that only a few seeds of the swarms reach. These scripts just bring them about, and Raft's laws do the checking. */
public final class RarePitfallScenarios {
  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final Duration SOME_ELECTIONS = Duration.ofSeconds(3);
  private static final Duration A_MOMENT = Duration.ofMillis(30);
  private static final String NO_LOG = "flotilla.raft { snapshot-after-entries = 1, log-cache-size = 0, retain-log-size = 0 }";
  private static final LinkConditions ALL_TWICE = new LinkConditions(Delay.millis(1, 30), Delay.micros(50, 150), 0, 0, 1, 0);
  private static final LinkConditions SLOW_REPLIES = new LinkConditions(Delay.micros(50, 150), Delay.millis(40, 41), 0, 0, 0, 0);

  private RarePitfallScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        RaftStory.of("PF71", "ConflictInTheLastEntry", 3, LinkConditions.RELIABLE, RarePitfallScenarios::conflictInLastEntry),
        RaftStory.of("PF72", "OnlyNewVotersAnswer", 3, LinkConditions.RELIABLE, RarePitfallScenarios::onlyNewVoters),
        RaftStory.of("PF73", "DemotedVoter", 3, LinkConditions.RELIABLE, NO_LOG, RarePitfallScenarios::demotedVoter),
        RaftStory.of("PF74", "EachVoteArrivesTwice", 7, ALL_TWICE, (_, raft) -> raft.findLeader()),
        RaftStory.of("PF75", "SnapshotArrivesAgain", 3, LinkConditions.RELIABLE, NO_LOG, RarePitfallScenarios::snapshotAgain),
        RaftStory.of("PF76", "SnapshotOfUnwrittenEntries", 3, LinkConditions.RELIABLE, "flotilla.raft.snapshot-after-entries = 5",
            RarePitfallScenarios::unwrittenEntries),
        RaftStory.of("PF77", "OneFollowerLosesTheLeader", 3, LinkConditions.RELIABLE, RarePitfallScenarios::oneLosesLeader));
  }

  /** Two logs differ only in the term of their last entry. First the older one asks for votes, and then it gets an append. */
  private static void conflictInLastEntry(Simulation group, RaftProbes raft) {
    PeerId first = raft.findLeader();
    group.disconnect(first);
    group.client().submit(first, new byte[1]);
    PeerId second = raft.findLeader();
    group.advance(A_MOMENT);
    group.crash(second);
    group.node(first).screenWith(message -> !(message instanceof RaftPeer.PeerMessage(_, RaftMessage.PreVote _, _)));
    group.reconnect(first);
    group.advance(SOME_ELECTIONS);
    group.node(first).screenWith(_ -> true);
    recover(group);
  }

  private static void onlyNewVoters(Simulation group, RaftProbes raft) {
    PeerId leader = raft.findLeader();
    raft.agree("x", 3, RaftProbes.Attempts.RETRY);
    group.disconnect(raft.after(leader, 1));
    group.disconnect(raft.after(leader, 2));
    group.client().changeMembership(leader, List.of(leader), List.of());
    group.advance(A_MOMENT);
    group.client().read(leader);
    group.advance(A_MOMENT);
    recover(group);
  }

  /** The learner installs a snapshot from the time of its demotion, and must not take over. Another change overlaps its removal. */
  private static void demotedVoter(Simulation group, RaftProbes raft) {
    PeerId leader = raft.findLeader();
    PeerId learner = raft.after(leader, 1);
    List<PeerId> voters = List.of(leader, raft.after(leader, 2));
    group.await(group.client().changeMembership(leader, group.peers(), List.of()));
    group.crash(learner);
    group.network(SLOW_REPLIES).advance(SOME_ELECTIONS);
    group.client().submit(leader, new byte[1000]);
    group.advance(A_MOMENT);
    group.await(group.client().changeMembership(leader, voters, List.of(learner)));
    recover(group);
    group.await(group.client().transferLeadership(leader, learner));
    group.disconnect(learner);
    group.advance(SOME_ELECTIONS);

    group.node(voters.getLast()).pause();
    group.client().changeMembership(leader, voters, List.of());
    group.advance(A_MOMENT);
    group.await(group.client().changeMembership(leader, voters, List.of(learner)));
    recover(group);
  }

  /** The election at the end compares logs that have no entry after their snapshots. */
  private static void snapshotAgain(Simulation group, RaftProbes raft) {
    PeerId leader = raft.findLeader();
    Node follower = group.node(raft.after(leader, 1));
    List<Object> chunks = new ArrayList<>();
    follower.screenWith(message -> {
      if (message instanceof RaftPeer.PeerMessage(_, RaftMessage.InstallSnapshot _, _)) {
        chunks.add(message);
      }
      return true;
    });
    follower.crash();
    group.advance(SOME_ELECTIONS);
    for (int i = 0; i < 5; i++) {
      raft.agree(raft.newCommand(), 2, RaftProbes.Attempts.RETRY);
    }
    recover(group);
    require(!chunks.isEmpty(), "Contract", "%s has got no snapshot", follower);
    List.copyOf(chunks).forEach(chunk -> follower.deliver(Simulation.service("g1"), chunk));
    group.advance(A_MOMENT);
    group.crash(leader);
    raft.findLeader();
  }

  private static void unwrittenEntries(Simulation group, RaftProbes raft) {
    group.node(raft.findLeader()).disk().freeze();
    for (int i = 0; i < 6; i++) {
      raft.agree(raft.newCommand(), 3, RaftProbes.Attempts.RETRY);
    }
    recover(group);
    group.advance(SOME_ELECTIONS);
  }

  private static void oneLosesLeader(Simulation group, RaftProbes raft) {
    PeerId leader = raft.findLeader();
    recover(group);
    Sides.split(group, List.of(leader), List.of(raft.after(leader, 1)));
    group.advance(SOME_ELECTIONS);
  }

  private static void recover(Simulation group) {
    group.heal();
    group.runUntil(Simulation::converged, LIMIT);
  }
}
