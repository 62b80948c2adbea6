package io.flotilla.simulation.scenario.raft;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.LinkConditions;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

/** A server returns after some time and catches up, while clients keep writing. */
public final class CatchUpScenarios {
  private static final Duration LIMIT = Duration.ofSeconds(8);
  private static final LinkConditions FAR = new LinkConditions(Delay.millis(30, 35), Delay.millis(30, 35), 0, 0, 0, 0);
  private static final Duration BETWEEN_WRITES = Duration.ofMillis(1);
  private static final int MISSED = 600;
  private static final String SMALL = """
      flotilla.raft.snapshot-after-entries = 10
      flotilla.raft.log-cache-size = 1000
      flotilla.raft.catch-up-message-size = 1024
      """;

  private CatchUpScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        RaftStory.of("CU1", "ByOldEntries", 3, LinkConditions.RELIABLE, SMALL + "flotilla.raft.retain-log-size = 1 MiB",
            CatchUpScenarios::byOldEntries),
        RaftStory.of("CU2", "BySnapshot", 3, LinkConditions.RELIABLE, SMALL + "flotilla.raft.retain-log-size = 5000",
            CatchUpScenarios::bySnapshot),
        RaftStory.of("CU6", "ByOldEntriesAfterRestarts", 3, LinkConditions.RELIABLE, SMALL + "flotilla.raft.retain-log-size = 1 MiB",
            CatchUpScenarios::byOldEntriesAfterRestarts),
        RaftStory.of("CU7", "FromMemory", 3, LinkConditions.RELIABLE, "flotilla.raft.log-cache-size = 16 KiB",
            CatchUpScenarios::fromMemory));
  }

  /** The slower follower lacks more than the cache has. The leader keeps those entries, and frees them when the load ends. */
  private static void fromMemory(Simulation simulation, RaftProbes raft) {
    raft.agree(raft.newCommand(), 3, RaftProbes.Attempts.RETRY);
    simulation.runUntil(Simulation::converged, LIMIT);
    PeerId leader = raft.findLeader();
    PeerId slower = raft.after(leader, 1);
    simulation.world().network().setConditions(simulation.node(slower), simulation.node(leader), FAR);
    for (int i = 0; i < MISSED; i++) {
      String command = raft.newCommand() + "x".repeat(500);
      CompletionStage<Reply> _ = simulation.client().submit(leader, command.getBytes(StandardCharsets.UTF_8));
      simulation.advance(BETWEEN_WRITES);
      RaftState state = simulation.state(leader).orElseThrow();
      long matchIndex = ((Role.Leader) state.role()).followers().get(slower).matchIndex();
      require(state.log().covers(matchIndex), "Old entries", "%s has dropped entries that %s lacks", leader, slower);
    }
    RaftProbes.await(simulation, leader, "free the entries that it has kept", state -> state.log().sizeBytes() <= 16 << 10);
  }

  /** The leader's journal still contains all entries that the server missed, so no snapshot is sent. */
  private static void byOldEntries(Simulation simulation, RaftProbes raft) {
    requireCatchUpFromLog(simulation, comeBackUnderLoad(simulation, raft));
  }

  /** The other servers restart twice, with snapshots in between. Their journals still have the entries that the snapshots cover. */
  private static void byOldEntriesAfterRestarts(Simulation simulation, RaftProbes raft) {
    raft.agree(raft.newCommand(), 3, RaftProbes.Attempts.RETRY);
    simulation.runUntil(Simulation::converged, LIMIT);
    PeerId away = raft.after(raft.findLeader(), 1);
    simulation.crash(away);
    for (int round = 0; round < 2; round++) {
      PeerId leader = raft.findLeader();
      long missedFrom = simulation.state(leader).orElseThrow().log().lastIndex();
      for (int i = 0; i < MISSED; i++) {
        CompletionStage<Reply> _ = simulation.client().submit(leader, raft.newCommand().getBytes(StandardCharsets.UTF_8));
        simulation.advance(BETWEEN_WRITES);
      }
      RaftProbes.await(simulation, leader, "take a snapshot of missed entries", state -> state.snapshotIndex() > missedFrom);
      List<PeerId> others = List.of(raft.after(away, 1), raft.after(away, 2));
      others.forEach(simulation::crash);
      others.forEach(simulation::restart);
    }
    simulation.restart(away);
    requireCatchUpFromLog(simulation, away);
  }

  private static void requireCatchUpFromLog(Simulation simulation, PeerId away) {
    AtomicBoolean isSentSnapshot = new AtomicBoolean();
    require(simulation.until(() -> {
      simulation.state(away).filter(CatchUpScenarios::isReceivingSnapshot).ifPresent(_ -> isSentSnapshot.set(true));
      return isLevel(simulation, away);
    }, LIMIT), "Progress", "%s does not catch up%n%s", away, simulation.describe());
    require(!isSentSnapshot.get(), "Old entries", "%s received a snapshot, although the journal has all entries that it missed", away);
  }

  private static boolean isReceivingSnapshot(RaftState state) {
    return state.role() instanceof Role.Follower follower && follower.incoming().isPresent();
  }

  /** The leader takes several snapshots while it sends one to a server that is far behind. */
  private static void bySnapshot(Simulation simulation, RaftProbes raft) {
    PeerId away = comeBackUnderLoad(simulation, raft);
    simulation.peers().forEach(peer -> {
      simulation.world().network().setConditions(simulation.node(peer), simulation.node(away), FAR);
      simulation.world().network().setConditions(simulation.node(away), simulation.node(peer), FAR);
    });
    RaftProbes.await(simulation, away, "receive a snapshot", CatchUpScenarios::isReceivingSnapshot);
    require(simulation.until(() -> isLevel(simulation, away), LIMIT), "Progress",
        "%s does not catch up%n%s", away, simulation.describe());
  }

  private static boolean isLevel(Simulation simulation, PeerId peer) {
    return simulation.state(peer).filter(state -> state.lastApplied() > MISSED && state.hasCaughtUp()).isPresent();
  }

  private static PeerId comeBackUnderLoad(Simulation simulation, RaftProbes raft) {
    PeerId leader = raft.findLeader();
    PeerId away = raft.after(leader, 1);
    simulation.go("load", () -> {
      while (true) {
        CompletionStage<Reply> _ = simulation.client().submit(leader, raft.newCommand().getBytes(StandardCharsets.UTF_8));
        simulation.advance(BETWEEN_WRITES);
      }
    });
    simulation.crash(away);
    long missedFrom = simulation.state(leader).orElseThrow().log().lastIndex();
    RaftProbes.await(simulation, leader, "take a snapshot of the missed entries", state -> state.snapshotIndex() > missedFrom + MISSED);
    simulation.restart(away);
    return away;
  }
}
