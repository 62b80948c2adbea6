package io.flotilla.simulation.scenario.zookeeper;

import io.flotilla.simulation.Faults;
import io.flotilla.simulation.scenario.cluster.ShardSwarm;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import io.flotilla.zookeeper.tree.TreeStateMachine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Clients pipeline random requests on a few paths. Meanwhile nodes and sockets fail, clocks drift and jump, and old commands arrive
 * again. Afterwards each client must get its events, and the sessions of silent clients must end. Half of the runs have local reads.
 */
final class ZooKeeperSwarm {
  private static final Duration CHAOS = Duration.ofSeconds(5);
  private static final List<String> PATHS = List.of("/a", "/b", "/a/x", "/a/y", "/a/x/z");
  private static final int NODES = 3;
  private static final int MAX_CLIENTS = 4;
  private static final int MAX_CALLS_IN_PROGRESS = 20;
  private static final double DRIFT = 0.0045;

  private final World world;
  private final RandomGenerator random;
  private final ZooKeeperStory story;
  private final List<SimulatedClient> clients = new ArrayList<>();
  private boolean isEnding;

  ZooKeeperSwarm(World world) {
    this.world = world;
    random = world.newRandom();
    String config = "flotilla.raft { snapshot-after-entries = %d, retain-log-size = %d, log-cache-size = %<d }"
        .formatted(10 + random.nextInt(100), random.nextInt(2) * 100_000);
    long historyBytes = random.nextBoolean() ? 8_000 : TreeStateMachine.HISTORY_BYTES;
    story = new ZooKeeperStory(world, ZooKeeperStory.Setup.USUAL.withNodes(NODES).withHistoryBytes(historyBytes).withConfig(config)
        .withLocalReads(random.nextBoolean()));
  }

  void play() {
    world.nodes().forEach(node -> node.runClockAt(1 + DRIFT * (random.nextInt(3) - 1)));
    world.network().setConditions(Faults.swarm(random.nextLong()).links());
    int longestPauseMillis = 100 + random.nextInt(400);
    for (int i = 2 + random.nextInt(MAX_CLIENTS - 1); i > 0; i--) {
      clients.add(newClient());
      work(clients.size() - 1, longestPauseMillis);
    }
    int nodeFaultsIn10 = random.nextInt(4);
    long untilNanos = world.nowNanos() + CHAOS.toNanos();
    while (world.nowNanos() < untilNanos) {
      story.advance(random.nextInt(400));
      if (random.nextInt(10) < nodeFaultsIn10) {
        ShardSwarm.fail(anyNode(), random);
      } else {
        disturb(anyOf(clients));
      }
    }
    isEnding = true;
    world.network().setConditions(LinkConditions.RELIABLE);
    world.advance(ShardSwarm.LONGEST_FAULT);
    story.end();
    story.silenceAll();
    story.expectExpiry(Set.copyOf(story.laws.sessions.alive()));
  }

  private SimulatedClient newClient() {
    List<Node> nodes = new ArrayList<>(world.nodes());
    Collections.shuffle(nodes, random);
    return story.newClient(nodes);
  }

  /** Sends a burst of requests, and plans the next one. A new session takes the place of one that has ended. */
  private void work(int place, int longestPauseMillis) {
    if (isEnding) {
      return;
    }
    if (clients.get(place).hasEnded()) {
      clients.set(place, newClient());
    }
    SimulatedClient client = clients.get(place);
    for (int burst = 1 + random.nextInt(6); burst > 0 && client.callsInProgress() < MAX_CALLS_IN_PROGRESS; burst--) {
      client.send(random.nextBoolean() ? anyRead() : anyWrite());
    }
    // Bursts of several clients at the same moment make their requests race.
    int pauseMillis = 50 * (1 + random.nextInt(longestPauseMillis / 50));
    world.after(Duration.ofMillis(pauseMillis), () -> work(place, longestPauseMillis));
  }

  private Op anyRead() {
    String path = anyOf(PATHS);
    boolean watches = random.nextInt(4) > 0;
    return switch (random.nextInt(12)) {
      case 0, 1, 2 -> new Op.Exists(path, watches);
      case 3, 4, 5 -> new Op.GetData(path, watches);
      case 6, 7, 8 -> new Op.GetChildren(path, watches);
      case 9 -> new Op.AddWatch(path, random.nextBoolean());
      case 10 -> new Op.Sync(path);
      default -> new Op.RemoveWatches(path);
    };
  }

  private Op anyWrite() {
    return random.nextInt(6) == 0
        ? new Op.Multi(Stream.generate(this::anyPart).limit(2 + random.nextInt(2)).toList())
        : anyPart();
  }

  private Op.Write anyPart() {
    String path = anyOf(PATHS);
    int version = random.nextInt(4) == 0 ? random.nextInt(3) : Wire.ANY_VERSION;
    return switch (random.nextInt(7)) {
      case 0 -> new Op.Create(path, Op.Mode.PERSISTENT);
      case 1, 2 -> new Op.Create(path, anyOf(List.of(Op.Mode.values())));
      case 3 -> new Op.Delete(path, version);
      default -> new Op.SetData(path, story.set(path).data(), version);
    };
  }

  private void disturb(SimulatedClient client) {
    switch (random.nextInt(12)) {
      case 0, 1 -> client.hangUp();
      case 2 -> {
        client.hangUp();
        client.hangUpAfterNextPiece();
      }
      case 3 -> client.cutSocket();
      case 4 -> client.send(new Op.CloseSession());
      case 5 -> client.fallSilent();
      case 6 -> anyNode().jumpWallClock(Duration.ofMinutes(random.nextInt(-1_000, 1_000)));
      default -> repeatOldCommand();
    }
  }

  private void repeatOldCommand() {
    Node node = anyNode();
    if (node.isUp() && !story.laws.commands().isEmpty()) {
      var _ = story.repeat(node, anyOf(story.laws.commands()));
    }
  }

  private Node anyNode() {
    return anyOf(List.copyOf(world.nodes()));
  }

  private <T> T anyOf(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
