package io.flotilla.simulation.scenario.cache;

import static io.flotilla.simulation.scenario.cache.CacheStory.DOOR;

import io.flotilla.kv.KvClient;
import io.flotilla.kv.cache.NearCaches;
import io.flotilla.simulation.linearizability.Call;
import io.flotilla.simulation.scenario.Gate;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.cache.CachingClient.Place;
import io.flotilla.simulation.scenario.cluster.ShardSwarm;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Clients read through near-caches and stop at random steps, while writers of all kinds change the keys, shards move,
 * nodes fail and clocks drift. Afterwards a write must be quick, and each cache must fill again.
 */
public final class CacheSwarm {
  private static final List<String> PLAIN = List.of("00a", "01a", "02a");
  private static final String COUNTER = "01n";
  private static final String LEASED = "00l";
  private static final List<String> KEYS = List.of("00a", "01a", "02a", COUNTER, LEASED);
  private static final List<String> PREFIXES = List.of("", "0", "00", "01");
  /** Two clocks differ by less than the 1 % that a cache allows for. */
  private static final double DRIFT = 0.0045;
  private static final int LONGEST_STOP_MILLIS = 3_000;

  private record Reader(CachingClient client, List<String> keys) {}

  private final World world;
  private final RandomGenerator random;
  private final CacheStory story;
  private final List<Reader> readers = new ArrayList<>();
  private int busy;
  private boolean isEnding;

  private CacheSwarm(World world, int groups) {
    this.world = world;
    random = world.newRandom();
    story = new CacheStory(world, groups, "");
  }

  public static Scenario scenario() {
    return new Scenario("SWARM10", "Caches", world -> {
      int groups = 2 + world.random().nextInt(2);
      new CacheSwarm(world, groups).play(groups);
    });
  }

  private void play(int groups) {
    world.nodes().forEach(node -> node.runClockAt(clockRate()));
    IntStream.range(0, 1 + random.nextInt(3)).forEach(_ -> startReader());
    int longestPauseMillis = 200 + random.nextInt(3_000);
    IntStream.range(0, 1 + random.nextInt(2)).forEach(_ -> startWriter(longestPauseMillis));
    new ShardSwarm(story.shards, random, groups).maybeWithLocalReplicas().disturb();
    isEnding = true;
    world.advance(ShardSwarm.LONGEST_FAULT);
    story.shards.expect(() -> busy == 0 && !story.shards.isMoving(), "clients or moves do not end");
    readers.forEach(reader -> story.filled(reader.client, reader.keys.getFirst()));
    story.within(CacheStory.FOR_A_DEAD_CLIENT, () -> story.putAll(story.cluster.client(DOOR), PLAIN.toArray(String[]::new)));
    readers.forEach(reader -> reader.keys.forEach(key -> story.read(reader.client, key)));
    story.end();
  }

  private double clockRate() {
    return 1 + DRIFT * (random.nextInt(3) - 1);
  }

  private void repeat(int longestPauseMillis, Runnable action) {
    busy++;
    story.shards.go(() -> {
      while (!isEnding) {
        action.run();
        story.shards.advance(1 + random.nextInt(longestPauseMillis));
      }
      busy--;
    });
  }

  private void startReader() {
    String prefix = anyOf(PREFIXES);
    CachingClient client = story.newClient(prefix, clockRate(), this::anyNode);
    List<String> keys = KEYS.stream().filter(key -> key.startsWith(prefix)).toList();
    readers.add(new Reader(client, keys));
    repeat(40, () -> story.read(client, anyOf(keys)));
    repeat(40, () -> story.read(client, anyOf(keys)));
    repeat(4_000, () -> disturb(client));
  }

  private NearCaches anyNode() {
    return story.cluster.caches(anyOf(world.nodes().stream().filter(Node::isUp).toList()).id());
  }

  private void disturb(CachingClient client) {
    Duration delay = Duration.ofMillis(random.nextInt(LONGEST_STOP_MILLIS));
    switch (random.nextInt(4)) {
      case 0 -> client.stopAt(Place.values());
      case 1 -> client.stopAt(anyOf(List.of(Place.values())));
      case 2 -> client.latestHold().ifPresent(hold -> world.after(delay, () -> anyNode().take(hold)));
      default -> { }
    }
    world.advance(delay);
    client.resume();
  }

  /** The gate stops the coordinator of a transaction, so that holds begin while its parts are prepared. */
  private void startWriter(int longestPauseMillis) {
    Gate gate = new Gate(story.cluster.groups(DOOR));
    KvClient coordinator = story.cluster.newClient(DOOR, gate);
    repeat(longestPauseMillis, () -> {
      switch (random.nextInt(9)) {
        case 0 -> story.put(anyOf(PLAIN));
        case 1 -> story.write(anyOf(PLAIN), new Call.Append(story.newValue()));
        case 2 -> story.write(anyOf(PLAIN), new Call.Delete());
        case 3 -> story.write(anyOf(PLAIN), new Call.Cas(random.nextInt(2), story.newValue()));
        case 4 -> story.add(COUNTER);
        case 5 -> story.putWithLease(LEASED);
        case 6 -> story.write(anyOf(KEYS), new Call.Get());
        default -> {
          gate.hold(_ -> random.nextInt(5) == 0);
          world.after(Duration.ofMillis(random.nextInt(1_000)), gate::open);
          story.putAll(coordinator, PLAIN.subList(random.nextInt(2), PLAIN.size()).toArray(String[]::new));
        }
      }
    });
  }

  private <T> T anyOf(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
