package io.flotilla.simulation.scenario.records;

import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.kv.KvSimulation;
import io.flotilla.simulation.linearizability.Call;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** A store on three nodes, with the limits of {@link Spills}. At the end, the clients' history must be linearizable. */
final class SpillStory {
  private static final int KEYS = 12;
  private static final int LONGEST_PAUSE_MILLIS = 20;

  final World world;
  final KvSimulation store;
  final Simulation group;
  private final KvSimulation.Client client;
  private int writers;
  private boolean isWriting;

  private SpillStory(World world, String config) {
    this.world = world;
    store = KvSimulation.start(Simulation.in(world).config(config));
    group = store.group();
    client = store.newClient();
  }

  static Scenario of(String id, String title, String config, Consumer<SpillStory> play) {
    return Spills.during(new Scenario(id, title, world -> {
      SpillStory story = new SpillStory(world, config);
      play.accept(story);
      story.stopWriting();
      story.readAll();
      story.store.checkLinearizable();
    }));
  }

  /** Starts clients that append to the keys, and sometimes delete one. Each append would show if it were applied twice. */
  void startWriting() {
    RandomGenerator random = world.newRandom();
    isWriting = true;
    for (int i = 0; i < 2; i++) {
      go(writer -> {
        while (isWriting) {
          String key = key(random.nextInt(KEYS));
          writer.insist(key, random.nextInt(4) == 0 ? new Call.Delete() : new Call.Append(random.nextLong() + " "));
          world.advance(Duration.ofMillis(random.nextInt(LONGEST_PAUSE_MILLIS)));
        }
      });
    }
  }

  /** Runs this beside the scenario, with a client of its own. */
  void go(Consumer<KvSimulation.Client> work) {
    KvSimulation.Client writer = store.newClient();
    writers++;
    group.go("writer", () -> {
      work.accept(writer);
      writers--;
    });
  }

  /** Also waits for the work of {@link #go}. */
  void stopWriting() {
    isWriting = false;
    group.runUntil(_ -> writers == 0, Spills.LIMIT);
  }

  /** Sets each key that begins with this prefix to a value of this size. */
  void putAll(String prefix, int valueBytes) {
    for (int number = 0; number < KEYS; number++) {
      client.insist(prefix + key(number), new Call.Put("x".repeat(valueBytes)));
    }
  }

  void readAll() {
    for (int number = 0; number < KEYS; number++) {
      client.insist(key(number), new Call.Get());
    }
  }

  static String key(int number) {
    return "k" + number;
  }

  /** Waits until n1 or n2 leads, so that the leader's snapshots have files. */
  Node leaderOnDisk() {
    while (true) {
      group.runUntil(_ -> group.leader().isPresent(), Spills.LIMIT);
      Node leader = group.node(group.leader().orElseThrow());
      if (Spills.ON_DISK.contains(leader.id())) {
        return leader;
      }
      Spills.restart(leader);
    }
  }

  Node followerOnDisk() {
    return world.node(Spills.ON_DISK.get(1 - Spills.ON_DISK.indexOf(leaderOnDisk().id())));
  }

  /** Stops the node until the others have dropped the log that it needs. They keep it for a minute. */
  void leaveBehind(Node node) {
    node.crash();
    world.advance(Duration.ofSeconds(61));
    putAll("large-", 2 * Spills.LIMIT_BYTES);
    node.start();
  }

  void expectConvergence() {
    stopWriting();
    group.runUntil(Simulation::converged, Spills.LIMIT);
  }
}
