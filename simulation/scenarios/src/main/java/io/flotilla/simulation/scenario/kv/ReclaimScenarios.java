package io.flotilla.simulation.scenario.kv;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.Reclamation.Reclaim;
import io.flotilla.raft.actor.Reclamation.Status;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.kv.KvSimulation;
import io.flotilla.simulation.linearizability.Call;
import io.flotilla.simulation.linearizability.Outcome;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.DiskConditions;
import io.flotilla.simulation.world.DiskConditions.Space;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Replicas on disks that stay short of space are asked to reclaim some, round after round, as a node does. */
final class ReclaimScenarios {
  private static final String LAW = "Full disks";
  private static final Duration ROUND = Duration.ofSeconds(2);
  private static final Duration UNTIL_BACK = Duration.ofSeconds(30);
  private static final int ROUNDS = 12;
  private static final String LONG_LOG =
      "flotilla.raft { snapshot-after-entries = 10000, snapshot-after-size = 16 MiB, retain-log-size = 1 MiB }";

  private ReclaimScenarios() {}

  static List<Scenario> all() {
    return List.of(
        story("FD6", "MissedDeletion", ReclaimScenarios::missedDeletion),
        story("FD7", "LogForAFullFollower", ReclaimScenarios::logForAFullFollower),
        story("FD8", "FutilePasses", ReclaimScenarios::futilePasses),
        story("FD9", "FutileEntries", ReclaimScenarios::futileEntries));
  }

  private static Scenario story(String id, String name, Consumer<KvSimulation> plot) {
    return KvStory.of(id, name, group -> group.peers(3).config(LONG_LOG), store -> {
      writeGarbage(store);
      plot.accept(store);
    });
  }

  /** Either of the other replicas may be the leader when the follower returns. */
  private static void missedDeletion(KvSimulation store) {
    Simulation group = store.group();
    group.peers().forEach(peer -> fill(group, peer));
    PeerId absent = follower(group);
    long index = crash(group, absent);
    for (int i = 0; i < 3; i++) {
      delete(store, "k".repeat(400));
    }
    group.peers().stream().filter(group::isUp).forEach(peer -> expectStepThatKeeps(group, peer, index));
  }

  private static void logForAFullFollower(KvSimulation store) {
    Simulation group = store.group();
    PeerId absent = follower(group);
    fill(group, absent);
    long index = crash(group, absent);
    writeGarbage(store);
    PeerId leader = group.leader().orElseThrow();
    fill(group, leader);
    expectStepThatKeeps(group, leader, index);
    long keptBytes = group.logBytes(leader);

    group.restart(absent);
    group.runUntil(Simulation::converged, UNTIL_BACK);
    for (int i = 0; i < ROUNDS; i++) {
      if (runRound(group, leader) == Status.NEEDS_ENTRY) {
        delete(store, "nothing");
      }
    }
    require(group.logBytes(leader) < keptBytes / 4, LAW, "%s keeps a log that no follower needs", leader);
  }

  private static void futilePasses(KvSimulation store) {
    PeerId peer = follower(store.group());
    fill(store.group(), peer);
    expectSeldom(store.group(), peer, Status.WORKING, () -> writeGarbage(store));
  }

  /** A replica that has started from a snapshot wants a pass, and needs an entry for it. */
  private static void futileEntries(KvSimulation store) {
    Simulation group = store.group();
    PeerId peer = follower(group);
    fill(group, peer);
    Status _ = runRound(group, peer);
    group.crash(peer);
    group.restart(peer);
    expectSeldom(group, peer, Status.NEEDS_ENTRY, () -> { });
  }

  private static void expectSeldom(Simulation group, PeerId peer, Status status, Runnable afterwards) {
    int count = 0;
    for (int i = 0; i < ROUNDS; i++) {
      if (runRound(group, peer) == status) {
        count++;
        afterwards.run();
      }
    }
    require(count > 2 && count <= ROUNDS / 2, LAW, "%s answers %s in %d of %d rounds", peer, status, count, ROUNDS);
  }

  private static void expectStepThatKeeps(Simulation group, PeerId peer, long index) {
    group.advance(ROUND);
    require(runRound(group, peer) == Status.WORKING, LAW, "%s reclaims nothing", peer);
    long storedIndex = group.state(peer).orElseThrow().storedIndex();
    require(storedIndex > 0 && storedIndex <= index, LAW, "%s has the log after %d, and a full follower is at %d",
        peer, storedIndex, index);
  }

  private static Status runRound(Simulation group, PeerId peer) {
    CompletableFuture<Status> reply = new CompletableFuture<>();
    group.node(peer).deliver(Simulation.service("g1"),
        new Reclaim(OptionalLong.empty(), Long.MAX_VALUE, group.world().ref("reclaimer", reply::complete)));
    group.advance(ROUND);
    return reply.getNow(Status.NOT_RUNNING);
  }

  /** Enough to be worth a snapshot. */
  private static void writeGarbage(KvSimulation store) {
    KvSimulation.Client client = store.newClient();
    for (int i = 0; i < 8; i++) {
      Outcome _ = client.insist("large", new Call.Put(i + ".".repeat(50_000)));
    }
    delete(store, "large");
  }

  private static void delete(KvSimulation store, String key) {
    Outcome _ = store.newClient().insist(key, new Call.Delete());
  }

  /** Returns the index that the peer has reached. */
  private static long crash(Simulation group, PeerId peer) {
    long index = group.state(peer).orElseThrow().lastApplied();
    group.crash(peer);
    return index;
  }

  private static PeerId follower(Simulation group) {
    return group.peers().stream().filter(peer -> !group.leaders().contains(peer)).findFirst().orElseThrow();
  }

  private static void fill(Simulation group, PeerId peer) {
    group.node(peer).disk().become(DiskConditions.FAST.with(Space.LITTLE));
    group.advance(ROUND);
  }
}
