package io.flotilla.simulation.scenario.raft;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.raft.IncomingSnapshot;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.DiskConditions;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.Node;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Scripted runs that random tests rarely find: truncated logs, and the snapshots that replace them. */
public final class SnapshotPitfallScenarios {
  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final Duration A_MOMENT = Duration.ofMillis(30);
  private static final String EVERY_TEN = """
      flotilla.raft.snapshot-after-entries = 10
      flotilla.raft.log-cache-size = 0
      """;
  private static final String FOUR_AT_A_TIME = "flotilla.raft.max-append-entries = 4";   // so that some entries are committed before others
  /** Rounds that follow each other within this interval go only to the quickest follower. */
  private static final String READS_ASK_ALL = "flotilla.raft.heartbeat-interval = 1 ms\n";
  private static final int SHORTER_BURST = 18;   // less than two snapshot intervals, so the snapshot does not cover all entries
  private static final int BURST = 36;
  private static final int LONGER_BURST = 60;
  private static final String SMALL_CHUNKS = """
      flotilla.raft.snapshot-after-entries = 90
      flotilla.raft.log-cache-size = 0
      flotilla.raft.catch-up-message-size = 1024
      """;
  private static final int COMMANDS = 100;
  private static final Duration ONE_BY_ONE = Duration.ofNanos(200_000);   // longer than a message takes, so messages arrive in order
  private static final int ROUNDS = 10;
  private static final Duration SOON_LATE = Duration.ofMillis(340);   // slightly less than a leader waits for a reply
  private static final LinkConditions LATE_ANSWERS =
      new LinkConditions(Delay.micros(50, 150), Delay.millis(375, 376), 0, 0, 0, 0);
  private static final int READS_MEANWHILE = 60;
  private static final int CRASHES = 5;
  private static final DiskConditions VERY_SLOW = new DiskConditions(Delay.millis(1000, 1500), Delay.micros(20, 100), DiskConditions.Space.ENOUGH);
  private static final DiskConditions SLOW = new DiskConditions(Delay.millis(20, 40), Delay.micros(20, 100), DiskConditions.Space.ENOUGH);
  private static final DiskConditions FULL = DiskConditions.FAST.with(DiskConditions.Space.NONE);

  private SnapshotPitfallScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        RaftStory.of("PF6", "InterruptedSnapshot", 3, LinkConditions.RELIABLE, SMALL_CHUNKS,
            SnapshotPitfallScenarios::interruptedSnapshot),
        RaftStory.of("PF7", "OvertakenSnapshot", 3, LinkConditions.RELIABLE, EVERY_TEN + FOUR_AT_A_TIME,
            SnapshotPitfallScenarios::overtakenSnapshot),
        RaftStory.of("PF8", "ConflictingTail", 3, LinkConditions.RELIABLE, EVERY_TEN, SnapshotPitfallScenarios::conflictingTail),
        RaftStory.of("PF10", "SnapshotNoLongerNeeded", 3, LinkConditions.RELIABLE, READS_ASK_ALL + EVERY_TEN + FOUR_AT_A_TIME,
            SnapshotPitfallScenarios::snapshotNoLongerNeeded),
        RaftStory.of("PF20", "TimeoutWhileInstalling", 3, LinkConditions.RELIABLE, EVERY_TEN,
            SnapshotPitfallScenarios::timeoutWhileInstalling),
        RaftStory.of("PF22", "FullBehindTheSnapshot", 3, LinkConditions.RELIABLE, EVERY_TEN,
            SnapshotPitfallScenarios::fullBehindTheSnapshot),
        RaftStory.of("PF46", "JoinedWritesThenSilence", 3, LinkConditions.RELIABLE, SnapshotPitfallScenarios::joinedWritesThenSilence),
        RaftStory.of("PF70", "RestartRightAfterSnapshot", 3, LinkConditions.RELIABLE, EVERY_TEN,
            SnapshotPitfallScenarios::restartRightAfterSnapshot));
  }

  /**
   * A follower receives a snapshot in many chunks and crashes between them, again and again. The snapshot that it installs in the end must be
   * complete.
   */
  private static void interruptedSnapshot(Simulation simulation, RaftProbes raft) {
    PeerId leader = raft.findLeader();
    PeerId follower = raft.after(leader, 1);
    simulation.crash(follower);
    for (int i = 0; i < COMMANDS; i++) {
      long _ = raft.agree(raft.newCommand() + " and much more to say".repeat(10), 2, RaftProbes.Attempts.RETRY);
    }
    for (int i = 0; i < CRASHES; i++) {
      simulation.restart(follower);
      boolean _ = simulation.until(() -> simulation.state(follower).filter(state -> state.leaderId().isPresent()).isPresent(), LIMIT);
      simulation.advance(Duration.ofNanos(simulation.world().random().nextLong(A_MOMENT.toNanos())));
      simulation.crash(follower);
    }
    simulation.restart(follower);
    simulation.runUntil(Simulation::converged, LIMIT);
  }

  /**
   * A follower accepts appends, but its replies are lost, so the leader finally sends it a snapshot. The follower's log matches the snapshot and
   * continues after it. The entries after the snapshot must stay (Figure 13, step 6). For a while the leader hears neither follower. Otherwise
   * the follower would learn that its entries are committed, and would need no snapshot.
   */
  private static void overtakenSnapshot(Simulation simulation, RaftProbes raft) {
    PeerId leader = raft.findLeader();
    PeerId follower = raft.after(leader, 1);
    simulation.world().network().cut(simulation.node(follower), simulation.node(leader));
    appendUnanswered(simulation, raft, leader);
    simulation.advance(RaftProbes.ELECTION);
    simulation.heal();
    simulation.runUntil(Simulation::converged, LIMIT);
  }

  /** Sends appends that both followers receive, while the leader hears neither of them. */
  private static void appendUnanswered(Simulation simulation, RaftProbes raft, PeerId leader) {
    PeerId third = raft.after(leader, 2);
    simulation.world().network().cut(simulation.node(third), simulation.node(leader));
    for (int i = 0; i < SHORTER_BURST; i++) {
      CompletionStage<Reply> _ = simulation.client().submit(leader, raft.newCommand().getBytes(StandardCharsets.UTF_8));
      simulation.advance(ONE_BY_ONE);
    }
    simulation.world().network().restoreLink(simulation.node(third), simulation.node(leader));
  }

  /**
   * The same, but the replies are only late. They arrive while the snapshot is being sent or stored. Because of a read, the leader then sends a
   * heartbeat, which tells the follower that everything in the snapshot, and more, is committed. Then the snapshot must not be installed.
   */
  private static void snapshotNoLongerNeeded(Simulation simulation, RaftProbes raft) {
    for (int round = 0; round < ROUNDS; round++) {
      PeerId leader = raft.findLeader();
      Node follower = simulation.node(raft.after(leader, 1));
      simulation.world().network().setConditions(follower, simulation.node(leader), LATE_ANSWERS);
      appendUnanswered(simulation, raft, leader);
      simulation.advance(SOON_LATE);
      for (int i = 0; i < READS_MEANWHILE; i++) {
        CompletionStage<Reply> _ = simulation.client().read(leader);
        simulation.advance(ONE_BY_ONE.multipliedBy(5));
      }
      simulation.world().network().setConditions(follower, simulation.node(leader), LinkConditions.RELIABLE);
      simulation.runUntil(Simulation::converged, LIMIT);
    }
  }

  /**
   * A leader that is cut off appends entries that no other server has. The others commit different entries, which it then receives as a
   * conflicting snapshot.
   */
  private static void conflictingTail(Simulation simulation, RaftProbes raft) {
    PeerId former = raft.findLeader();
    simulation.disconnect(former);
    for (int i = 0; i < LONGER_BURST; i++) {
      CompletionStage<Reply> _ = simulation.client().submit(former, raft.newCommand().getBytes(StandardCharsets.UTF_8));
    }
    for (int i = 0; i < BURST; i++) {
      long _ = raft.agree(raft.newCommand(), 2, RaftProbes.Attempts.RETRY);
    }
    simulation.reconnect(former);
    simulation.runUntil(Simulation::converged, LIMIT);
  }

  /**
   * A follower has received a whole snapshot, and its disk installs it slowly. Meanwhile its leader crashes. Until the log is replaced, the
   * follower does not know what it holds, so it must not campaign.
   */
  private static void timeoutWhileInstalling(Simulation simulation, RaftProbes raft) {
    PeerId leader = raft.findLeader();
    PeerId follower = raft.after(leader, 1);
    missMuch(simulation, raft, follower);
    require(simulation.until(() -> isReceiving(simulation.state(follower)), LIMIT), "Progress", "%s receives no snapshot", follower);
    simulation.node(follower).disk().become(VERY_SLOW);
    boolean _ = simulation.until(() -> simulation.state(follower).filter(SnapshotPitfallScenarios::isInstalling).isPresent(), LIMIT);
    simulation.crash(leader);
    simulation.advance(LIMIT);
    simulation.heal();
    simulation.runUntil(Simulation::converged, LIMIT);
  }

  /** The followers restart after each command. So at some point, a snapshot is the only record of their vote. */
  private static void restartRightAfterSnapshot(Simulation simulation, RaftProbes raft) {
    for (int i = 0; i < SHORTER_BURST; i++) {
      long _ = raft.agree(raft.newCommand(), 3, RaftProbes.Attempts.RETRY);
      simulation.advance(A_MOMENT);
      PeerId leader = raft.findLeader();
      for (PeerId follower : List.of(raft.after(leader, 1), raft.after(leader, 2))) {
        simulation.crash(follower);
        simulation.restart(follower);
      }
    }
    simulation.runUntil(Simulation::converged, LIMIT);
  }

  /** Keeps the follower down until it needs a snapshot. */
  private static void missMuch(Simulation simulation, RaftProbes raft, PeerId follower) {
    simulation.crash(follower);
    for (int i = 0; i < BURST; i++) {
      long _ = raft.agree(raft.newCommand(), 2, RaftProbes.Attempts.RETRY);
    }
    simulation.restart(follower);
  }

  private static boolean isReceiving(Optional<RaftState> state) {
    return state.filter(known -> known.role() instanceof Role.Follower follower && follower.incoming().isPresent()).isPresent();
  }

  private static boolean isInstalling(RaftState state) {
    return state.role() instanceof Role.Follower follower && follower.incoming().filter(IncomingSnapshot::installing).isPresent();
  }

  /**
   * A follower's disk holds the received snapshot, but is full before it can record that the log now begins after it. The write fails, and so
   * does the replica. After the restart, there is only the snapshot and no event after it.
   */
  private static void fullBehindTheSnapshot(Simulation simulation, RaftProbes raft) {
    PeerId leader = raft.findLeader();
    PeerId follower = raft.after(leader, 1);
    missMuch(simulation, raft, follower);
    require(simulation.until(() -> simulation.snapshotBytes(follower) > 0, LIMIT), "Progress", "%s receives no snapshot", follower);
    simulation.node(follower).disk().become(FULL);
    simulation.advance(A_MOMENT);
    simulation.heal();
    simulation.runUntil(Simulation::converged, LIMIT);
    require(simulation.state(follower).orElseThrow().snapshotIndex() > 0, "Snapshots", "%s restarted without its snapshot", follower);
    long _ = raft.agree(raft.newCommand(), 3, RaftProbes.Attempts.RETRY);
  }

  /**
   * Disks are slow, so a leader combines many writes into one, and no further write follows. The whole write must be reported as durable.
   * Otherwise its last entries wait forever, because with one of three servers down, the leader's own copy must count. If more commands
   * followed, the next report would hide the error.
   */
  private static void joinedWritesThenSilence(Simulation simulation, RaftProbes raft) {
    PeerId leader = raft.findLeader();
    simulation.disconnect(raft.after(leader, 1));
    simulation.peers().forEach(peer -> simulation.node(peer).disk().become(SLOW));
    for (int i = 0; i < BURST; i++) {
      CompletionStage<Reply> _ = simulation.client().submit(leader, raft.newCommand().getBytes(StandardCharsets.UTF_8));
      simulation.advance(ONE_BY_ONE);
    }
    RaftProbes.await(simulation, leader, "apply its whole log", state -> state.lastApplied() == state.log().lastIndex());
    simulation.heal();
    simulation.runUntil(Simulation::converged, LIMIT);
    simulation.expectService(LIMIT);
  }
}
