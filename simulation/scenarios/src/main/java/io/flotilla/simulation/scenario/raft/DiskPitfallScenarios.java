package io.flotilla.simulation.scenario.raft;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.raft.Effect.ChangeOutcome;
import io.flotilla.raft.IncomingSnapshot;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.Role;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.DiskConditions;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.Network;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Scripted runs that random tests rarely find: what a disk must store while it is slow, full, or about to lose power. */
public final class DiskPitfallScenarios {
  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final Duration A_MOMENT = Duration.ofMillis(1);
  private static final int TEN = 10;
  private static final String EVERY_TEN = """
      flotilla.raft.snapshot-after-entries = %d
      flotilla.raft.log-cache-size = 0
      """.formatted(TEN);
  private static final String FOUR_AT_A_TIME = "flotilla.raft.max-append-entries = 4";   // so that some entries are committed before others
  private static final int BURST = 36;
  private static final int SHORTER_BURST = 18;   // less than two snapshot intervals, so the snapshot does not cover all entries
  private static final Duration ONE_BY_ONE = Duration.ofNanos(200_000);   // longer than a message takes, so messages arrive in order
  private static final Duration TWO_HEARTBEATS = Duration.ofMillis(100);
  private static final Duration UNTIL_TRIED_AGAIN = Duration.ofSeconds(11);
  private static final DiskConditions VERY_SLOW = new DiskConditions(Delay.millis(1000, 1500), Delay.micros(20, 100), DiskConditions.Space.ENOUGH);
  /** Longer than a leader waits for a transfer. */
  private static final LinkConditions LATE = new LinkConditions(Delay.millis(900, 1100), Delay.micros(50, 150), 0, 0, 0, 0);
  private static final Duration UNTIL_WRITTEN = Duration.ofSeconds(10);   // enough for a write, a snapshot and the write after them

  private DiskPitfallScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        RaftStory.of("PF28", "VoteBeforeTheSnapshot", 3, LinkConditions.RELIABLE, EVERY_TEN, DiskPitfallScenarios::voteBeforeTheSnapshot),
        RaftStory.of("PF30", "NoRoomForASnapshot", 3, LinkConditions.RELIABLE, EVERY_TEN, DiskPitfallScenarios::noRoomForASnapshot),
        RaftStory.of("PF31", "InstallWhileSaving", 3, LinkConditions.RELIABLE, EVERY_TEN, DiskPitfallScenarios::installWhileSaving),
        RaftStory.of("PF34", "HeldButNotDurable", 3, LinkConditions.RELIABLE, EVERY_TEN + FOUR_AT_A_TIME,
            DiskPitfallScenarios::heldButNotDurable),
        RaftStory.of("PF35", "OutlivedPromises", 3, LinkConditions.RELIABLE, DiskPitfallScenarios::outlivedPromises),
        RaftStory.of("PF50", "CutOffWhileWaiting", 5, LinkConditions.RELIABLE, (simulation, raft) -> cutOff(simulation, raft, 1)),
        RaftStory.of("PF51", "CutOffWhileBeingWritten", 5, LinkConditions.RELIABLE, (simulation, raft) -> cutOff(simulation, raft, 0)),
        RaftStory.of("PF69", "VoteInABatch", 3, LinkConditions.RELIABLE, DiskPitfallScenarios::voteInABatch));
  }

  /**
   * A follower's disk is busy. An entry of the old term waits for it, and then a vote in a new term. Both are written as one batch, which must
   * have the new term. The follower crashes before any later write could hide the error.
   */
  private static void voteInABatch(Simulation simulation, RaftProbes raft) {
    PeerId leader = raft.findLeader();
    PeerId voter = raft.after(leader, 1);
    simulation.runUntil(Simulation::converged, LIMIT);
    long term = simulation.term(leader);
    simulation.node(voter).disk().become(VERY_SLOW);
    for (int pending = 1; pending <= 2; pending++) {
      long last = lastIndex(simulation, leader);
      submit(simulation, raft, leader, 1);
      RaftProbes.await(simulation, voter, "receive an entry", state -> state.log().lastIndex() > last);
    }
    CompletionStage<?> _ = simulation.client().transferLeadership(leader, raft.after(leader, 2));
    RaftProbes.await(simulation, voter, "enter a new term", state -> state.currentTerm() > term);
    simulation.disconnect(voter);
    simulation.advance(UNTIL_WRITTEN);
    simulation.crash(voter);
    simulation.restart(voter);
    simulation.advance(LIMIT);
    simulation.heal();
    simulation.runUntil(Simulation::converged, LIMIT);
  }

  /**
   * A follower votes in a new term. Then it receives a snapshot whose last entry is from the old term, and crashes when the snapshot is on its
   * disk. The vote comes before the snapshot in the journal, so only the snapshot can preserve it. If the follower returned in the old term, it
   * could vote twice in the new one. Any later write in the new term would hide the error, so the crash must come before the next append.
   */
  private static void voteBeforeTheSnapshot(Simulation simulation, RaftProbes raft) {
    PeerId former = raft.findLeader();
    PeerId voter = raft.after(former, 1);
    PeerId leader = raft.after(former, 2);
    simulation.disconnect(voter);
    for (int i = 0; i < BURST; i++) {
      long _ = raft.agree(raft.newCommand(), 2, RaftProbes.Attempts.RETRY);
    }
    simulation.crash(former);
    simulation.reconnect(voter);
    RaftProbes.await(simulation, leader, "lead", state -> state.role() instanceof Role.Leader);
    require(simulation.until(() -> simulation.snapshotBytes(voter) > 0, LIMIT), "Progress", "%s receives no snapshot", voter);
    simulation.crash(voter);
    simulation.disconnect(leader);
    simulation.restart(voter);
    simulation.restart(former);   // asks for a second vote in the same term
    simulation.advance(LIMIT);
    simulation.heal();
    simulation.runUntil(Simulation::converged, LIMIT);
  }

  /**
   * A disk is full when a snapshot is due and there is nothing else to write. The replica must survive this and retry the snapshot later, even
   * if nothing else is written until then. Later snapshots must follow. Otherwise the log grows forever.
   */
  private static void noRoomForASnapshot(Simulation simulation, RaftProbes raft) {
    PeerId leader = raft.findLeader();
    PeerId follower = raft.after(leader, 1);
    fillUpToASnapshot(simulation, raft, leader, follower);
    simulation.node(follower).disk().become(DiskConditions.FAST.with(DiskConditions.Space.NONE));
    RaftProbes.await(simulation, follower, "apply all committed entries", state -> state.lastApplied() == TEN);
    simulation.advance(TWO_HEARTBEATS);
    require(simulation.isUp(follower) && simulation.snapshotBytes(follower) == 0, "Snapshots",
        "%s stopped, or saved a snapshot on a full disk", follower);
    simulation.heal();
    simulation.advance(UNTIL_TRIED_AGAIN);
    RaftProbes.await(simulation, follower, "save a snapshot", state -> state.snapshotIndex() >= TEN);
    for (int i = 0; i < BURST; i++) {
      long _ = raft.agree(raft.newCommand(), 3, RaftProbes.Attempts.RETRY);
    }
    RaftProbes.await(simulation, follower, "save another snapshot", state -> state.snapshotIndex() > TEN + BURST / 2);
    simulation.runUntil(Simulation::converged, LIMIT);
  }

  /** Fills the follower's log until a snapshot is due. The follower does not know yet that the last entry is committed. */
  private static void fillUpToASnapshot(Simulation simulation, RaftProbes raft, PeerId leader, PeerId follower) {
    for (long last = lastIndex(simulation, leader); last < TEN - 1; last++) {
      long _ = raft.agree(raft.newCommand(), 3, RaftProbes.Attempts.RETRY);
    }
    submit(simulation, raft, leader, 1);
    RaftProbes.await(simulation, follower, "have an entry that it does not know to be committed", state -> state.log().lastIndex() == TEN
        && state.writes().pending().isEmpty() && state.commitIndex() < TEN);
  }

  /**
   * A follower saves its own snapshot on a slow disk. Meanwhile it falls so far behind that the leader sends another snapshot. That one must
   * wait until the first is saved, and is installed then.
   */
  private static void installWhileSaving(Simulation simulation, RaftProbes raft) {
    PeerId leader = raft.findLeader();
    PeerId follower = raft.after(leader, 1);
    fillUpToASnapshot(simulation, raft, leader, follower);
    simulation.node(follower).disk().become(VERY_SLOW);
    RaftProbes.await(simulation, follower, "apply all committed entries", state -> state.lastApplied() == TEN);
    simulation.advance(A_MOMENT);
    simulation.disconnect(follower);
    submit(simulation, raft, leader, BURST);
    RaftProbes.await(simulation, leader, "save a snapshot", state -> state.snapshotIndex() > TEN);
    simulation.reconnect(follower);
    RaftProbes.await(simulation, follower, "install a snapshot",
        state -> state.role() instanceof Role.Follower role && role.incoming().filter(IncomingSnapshot::installing).isPresent());
    require(simulation.snapshotBytes(follower) == 0, "Snapshots", "%s has already saved its own snapshot", follower);
    simulation.heal();
    simulation.runUntil(Simulation::converged, LIMIT);
  }

  /**
   * A follower learns that entries are committed before they are on its own disk. Its replies are lost, so the leader sends it a snapshot that
   * it does not need. The follower must say so, or the leader repeats the snapshot forever. But it must acknowledge only durable entries.
   * Otherwise the leader would never resend entries that a crash destroyed.
   */
  private static void heldButNotDurable(Simulation simulation, RaftProbes raft) {
    PeerId leader = raft.findLeader();
    PeerId follower = raft.after(leader, 1);
    simulation.runUntil(Simulation::converged, LIMIT);
    simulation.node(follower).disk().become(VERY_SLOW);
    simulation.world().network().cut(simulation.node(follower), simulation.node(leader));
    submit(simulation, raft, leader, SHORTER_BURST);
    simulation.advance(UNTIL_WRITTEN);
    simulation.heal();
    simulation.runUntil(Simulation::converged, LIMIT);
  }

  /**
   * A follower's acknowledgement waits for its disk, and meanwhile a new term begins. Then the acknowledgement must not be sent, because it
   * belongs to an old term (§5.1). A server with pending writes joins no pre-vote, so both terms begin by a transfer. The first is to the
   * other follower. The second is to this one, and its message is late.
   *
   * <p>At the end, a leader still hears the other servers, whose logs are as long as its own, but they do not hear it. As long as it
   * considers itself the leader, it must not vote for another one.
   */
  private static void outlivedPromises(Simulation simulation, RaftProbes raft) {
    PeerId first = raft.findLeader();
    PeerId follower = raft.after(first, 1);
    PeerId second = raft.after(first, 2);
    simulation.runUntil(Simulation::converged, LIMIT);
    simulation.node(follower).disk().become(VERY_SLOW);
    submit(simulation, raft, first, 1);
    RaftProbes.await(simulation, follower, "accept an entry", state -> !state.writes().pending().isEmpty());
    long term = simulation.term(first);
    var _ = simulation.client().transferLeadership(first, second);
    RaftProbes.await(simulation, follower, "enter the next term", state -> state.currentTerm() > term);
    Network network = simulation.world().network();
    network.disconnect(simulation.node(follower)); // Otherwise the new leader's entries would make the acknowledgement true.
    simulation.advance(UNTIL_WRITTEN);
    network.heal();
    simulation.runUntil(Simulation::converged, UNTIL_WRITTEN);
    simulation.advance(UNTIL_WRITTEN);

    network.setConditions(simulation.node(second), simulation.node(follower), LATE);
    CompletionStage<ChangeOutcome> transfer = simulation.client().transferLeadership(second, follower);
    RaftProbes.await(simulation, second, "hand over",
        state -> state.role() instanceof Role.Leader leading && leading.transfer().filter(Role.Transfer::told).isPresent());
    network.setConditions(simulation.node(second), simulation.node(follower), LinkConditions.RELIABLE);
    ChangeOutcome _ = simulation.await(transfer);
    submit(simulation, raft, second, 1);
    network.disconnect(simulation.node(first)); // Otherwise a third term would drop the acknowledgement.
    simulation.advance(UNTIL_WRITTEN);
    simulation.heal();
    simulation.runUntil(Simulation::converged, LIMIT);

    PeerId last = raft.findLeader();
    simulation.peers().stream().filter(peer -> !peer.equals(last))
        .forEach(peer -> network.cut(simulation.node(last), simulation.node(peer)));
    simulation.advance(LIMIT);
    simulation.heal();
    simulation.runUntil(Simulation::converged, LIMIT);
  }

  /**
   * A follower's disk is slow. Two entries wait to be written when a new leader, which does not have them, truncates them. The waiting entries
   * are then written together, without the truncated ones. If the first of the two is already being written, the entry that replaces it is not
   * durable when that write completes.
   *
   * @param kept number of entries before the two, which are not truncated
   */
  private static void cutOff(Simulation simulation, RaftProbes raft, int kept) {
    PeerId leader = raft.findLeader();
    PeerId follower = raft.after(leader, 1);
    simulation.runUntil(Simulation::converged, LIMIT);
    simulation.node(follower).disk().become(VERY_SLOW);
    submit(simulation, raft, leader, kept);
    simulation.advance(A_MOMENT);
    List<PeerId> others = simulation.peers().stream().filter(peer -> !peer.equals(leader) && !peer.equals(follower)).toList();
    for (PeerId cutOff : List.of(leader, follower)) {
      others.forEach(other -> {
        simulation.world().network().cut(simulation.node(cutOff), simulation.node(other));
        simulation.world().network().cut(simulation.node(other), simulation.node(cutOff));
      });
    }
    submit(simulation, raft, leader, 2);
    require(simulation.until(() -> simulation.leader().filter(others::contains).isPresent(), LIMIT), "Progress", "none of %s leads",
        others);
    simulation.crash(leader);
    simulation.world().network().heal();
    simulation.advance(UNTIL_WRITTEN);
    simulation.crash(follower);
    simulation.heal();
    simulation.runUntil(Simulation::converged, LIMIT);
  }

  private static void submit(Simulation simulation, RaftProbes raft, PeerId leader, int commands) {
    for (int i = 0; i < commands; i++) {
      CompletionStage<?> _ = simulation.client().submit(leader, raft.newCommand().getBytes(StandardCharsets.UTF_8));
      simulation.advance(ONE_BY_ONE);
    }
  }

  private static long lastIndex(Simulation simulation, PeerId peer) {
    return simulation.state(peer).orElseThrow().log().lastIndex();
  }
}
