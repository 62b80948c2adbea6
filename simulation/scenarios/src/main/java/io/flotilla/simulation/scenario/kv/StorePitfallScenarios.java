package io.flotilla.simulation.scenario.kv;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.raft.PeerId;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.kv.KvSimulation;
import io.flotilla.simulation.linearizability.Call;
import io.flotilla.simulation.linearizability.Outcome;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.Together;
import io.flotilla.simulation.scenario.raft.RaftProbes;
import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.LinkConditions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Scripted runs that random tests rarely find: how the store handles repeated, late and reordered requests. */
public final class StorePitfallScenarios {
  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final Duration A_MOMENT = Duration.ofMillis(3);
  private static final int APPENDS = 40;
  private static final int WRITERS = 20;
  private static final int WRITES = 10;
  private static final int MORE_WRITES = 60;
  private static final int RESTARTS = 6;
  private static final int HANDOVERS = 5;
  private static final Duration PATIENCE_STEP = Duration.ofMillis(75);

  private StorePitfallScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        KvStory.of("PF5", "LateCopies", 3, LinkConditions.RELIABLE, StorePitfallScenarios::lateCopies),
        KvStory.of("PF9", "UnknownStaysUnknown", 3, LinkConditions.RELIABLE, StorePitfallScenarios::unknownStaysUnknown),
        KvStory.of("PF11", "ManyWritesOfOneSession", 3, LinkConditions.RELIABLE, StorePitfallScenarios::manyWritesOfOneSession),
        KvStory.of("PF16", "MoneyMoves", group -> group.peers(3).config("flotilla.raft.snapshot-after-entries = 20"), Accounts::play),
        KvStory.of("PF18", "RetriesOfOneWrite", 3, LinkConditions.RELIABLE, StorePitfallScenarios::retriesOfOneWrite),
        KvStory.of("PF19", "SnapshotsWhileWritesGoOn", group -> group.peers(3).config("flotilla.raft.snapshot-after-entries = 10"),
            StorePitfallScenarios::snapshotsWhileWritesGoOn),
        KvStory.of("PF36", "LeaderSaysNo", 3, LinkConditions.RELIABLE, StorePitfallScenarios::leaderSaysNo),
        KvStory.of("PF44", "RevisionsRise", group -> group.peers(3).config("flotilla.raft.snapshot-after-entries = 10"), Revisions::play));
  }

  /**
   * Every request arrives twice. The second copy often arrives after the client has had its reply and sent more requests. No write may be
   * applied twice.
   */
  private static void lateCopies(KvSimulation store) {
    KvStory.warmUp(store);
    KvSimulation.Client client = store.newClient();
    LinkConditions twice = new LinkConditions(Delay.micros(50, 200_000), Delay.micros(50, 150), 0, 0, 1, 0);
    store.group().peers().forEach(peer -> store.group().world().network().setConditions(client.node(), store.group().node(peer), twice));
    StringBuilder appended = new StringBuilder();
    for (int i = 0; i < APPENDS; i++) {
      String piece = i + ",";
      Outcome outcome = client.append("k", piece);
      require(outcome instanceof Outcome.Written, "Contract", "an append was answered with %s", outcome);
      appended.append(piece);
    }
    store.group().advance(RaftProbes.ELECTION);
    KvStory.expectValue(appended.toString(), client.get("k"));
  }

  /**
   * A leader no longer receives messages. So it steps down and replies to waiting clients that the outcome is unknown. But its own messages did
   * arrive, and its successor commits the writes. If a client's retries are then refused until its time limit, it must still report an unknown
   * outcome. The clients have different time limits, so some of them end at exactly the critical moment.
   */
  private static void unknownStaysUnknown(KvSimulation store) {
    KvStory.warmUp(store);
    Simulation group = store.group();
    PeerId leader = group.leader().orElseThrow();
    group.peers().stream().filter(peer -> !peer.equals(leader))
        .forEach(peer -> group.world().network().cut(group.node(peer), group.node(leader)));
    Together writers = new Together(group);
    for (int i = 1; i <= WRITERS; i++) {
      String key = "k" + i;
      KvSimulation.Client client = store.newClient(PATIENCE_STEP.multipliedBy(i));
      writers.go(key, () -> client.put(key, "v"));
    }
    writers.join(RaftProbes.ELECTION.multipliedBy(10));
    group.heal();
    group.runUntil(Simulation::converged, LIMIT);
    for (int i = 1; i <= WRITERS; i++) {
      Outcome _ = store.newClient().get("k" + i);   // checked with the whole history at the end
    }
  }

  /**
   * All writes of a router belong to one session, and some overtake others on the network. So the session must not treat a lower number as a
   * repeated or answered write. No message is lost here, so each write must be applied and acknowledged.
   */
  private static void manyWritesOfOneSession(KvSimulation store) {
    KvStory.warmUp(store);
    Simulation group = store.group();
    KvSimulation.Client client = store.newClient();
    LinkConditions overtaking = new LinkConditions(Delay.micros(50, 5_000), Delay.micros(50, 5_000), 0, 0, 0, 0);
    group.peers().forEach(peer -> {
      group.world().network().setConditions(client.node(), group.node(peer), overtaking);
      group.world().network().setConditions(group.node(peer), client.node(), overtaking);
    });
    Together writers = writeSideBySide(group, client, WRITES);
    writers.join(RaftProbes.ELECTION.multipliedBy(10));
  }

  /** Starts writers that each append this many times to their own key. Each append must be applied once. */
  private static Together writeSideBySide(Simulation group, KvSimulation.Client client, int writes) {
    Together writers = new Together(group);
    for (int i = 0; i < WRITERS; i++) {
      String key = "k" + i;
      writers.go(key, () -> {
        for (int n = 1; n <= writes; n++) {
          KvStory.expect(new Outcome.Written(n), client.append(key, n + ","));
        }
      });
    }
    return writers;
  }

  /**
   * Half of all replies are lost. The caller soon gives up and repeats its write with the same number, until it gets a reply. The number
   * distinguishes a repeat from a new write, so each write must be applied once.
   */
  private static void retriesOfOneWrite(KvSimulation store) {
    KvStory.warmUp(store);
    KvSimulation.Client client = store.newImpatientClient();
    LinkConditions deaf = new LinkConditions(Delay.micros(50, 150), Delay.micros(50, 150), 0, 0.5, 0, 0);
    store.group().peers().forEach(peer -> store.group().world().network().setConditions(store.group().node(peer), client.node(), deaf));
    StringBuilder appended = new StringBuilder();
    for (int i = 1; i <= APPENDS; i++) {
      KvStory.expect(new Outcome.Written(i), client.insist("k", new Call.Append(i + ",")));
      appended.append(i).append(',');
    }
    KvStory.expectValue(appended.toString(), client.insist("k", new Call.Get()));
  }

  /**
   * A snapshot captures the state of one moment, but is written later, when the state has already changed. Servers that restart from such a
   * snapshot must reach the same state as the others.
   */
  private static void snapshotsWhileWritesGoOn(KvSimulation store) {
    KvStory.warmUp(store);
    Simulation group = store.group();
    Together writers = writeSideBySide(group, store.newClient(), MORE_WRITES);
    for (int i = 0; i < RESTARTS; i++) {
      group.advance(A_MOMENT);
      PeerId follower = group.peers().stream().filter(peer -> !group.leaders().contains(peer)).findFirst().orElseThrow();
      group.crash(follower);
      group.advance(A_MOMENT);
      group.restart(follower);
    }
    writers.join(RaftProbes.ELECTION.multipliedBy(10));
    group.runUntil(Simulation::converged, LIMIT);
  }

  /**
   * The leader that a router knows transfers its leadership and keeps running. It is not silent, but only replies that it is not the leader.
   * This must be enough for the router to switch to the leader that it names. Partitions and crashes do not test this, because they also make
   * the leader silent.
   */
  private static void leaderSaysNo(KvSimulation store) {
    Simulation group = store.group();
    KvSimulation.Client client = store.newClient();
    group.runUntil(Simulation::converged, LIMIT);
    for (int i = 1; i <= HANDOVERS; i++) {
      int revision = i;
      Together writer = new Together(group);
      writer.go("writer", () -> KvStory.expect(new Outcome.Written(revision), client.append("k", revision + ",")));
      writer.join(RaftProbes.ELECTION);
      PeerId leader = group.leader().orElseThrow();
      PeerId successor = group.peers().stream().filter(peer -> !peer.equals(leader)).findFirst().orElseThrow();
      CompletionStage<?> _ = group.client().transferLeadership(leader, successor);
      group.runUntil(simulation -> simulation.watch().leads(successor), LIMIT);
    }
  }
}
