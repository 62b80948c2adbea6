package io.flotilla.simulation.scenario.transaction;

import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.codec.Level;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvRequest;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.scenario.Gate;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.cluster.ShardStory;
import io.flotilla.simulation.scenario.cluster.ShardSwarm;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Each client writes, deletes and scans its own range of several shards, while shards move and nodes fail. */
public final class RangeSwarm {
  private static final String DOOR = "n4";
  private static final int CLIENTS = 2;
  /** The story's keys 00 to 05 are the possible starts of shards. */
  private static final int SHARDS_PER_CLIENT = 3;
  private static final int LONGEST_STOP_MILLIS = 2_000;

  private final World world;
  private final RandomGenerator random;
  private final ShardStory story;
  private final int groups;
  private boolean isEnding;

  private RangeSwarm(World world) {
    this.world = world;
    random = world.newRandom();
    groups = 2 + random.nextInt(2);
    ClusterSimulation cluster = ClusterSimulation.of(world, 3, 1, groups).config(TransactionStory.CONFIG);
    world.nodes().forEach(Node::start);
    story = new ShardStory(world, cluster, DOOR, CLIENTS * SHARDS_PER_CLIENT, 1);
    story.expect(() -> cluster.registry().groups().keySet().stream().allMatch(id -> cluster.levels().of(id) == Level.HIGHEST),
        "the groups do not reach their level");
    story.executeAll(Stream.of(1, 4).map(i -> new RegistryCommand.MoveShard(story.shards().shards().get(i).id(), "g2", false)));
  }

  public static Scenario scenario() {
    return new Scenario("SWARM12", "Ranges", world -> new RangeSwarm(world).play());
  }

  private void play() {
    IntStream.range(0, CLIENTS).forEach(client -> story.go(() -> work(client * SHARDS_PER_CLIENT)));
    new ShardSwarm(story, random, groups).maybeWithLocalReplicas().disturb();
    isEnding = true;
    world.advance(ShardSwarm.LONGEST_FAULT);
    story.end();
  }

  private void work(int firstShard) {
    KeyRange owned = new KeyRange(story.key(firstShard), story.key(firstShard + SHARDS_PER_CLIENT));
    Gate gate = new Gate(story.cluster().groups(DOOR));
    ModelledRange range = new ModelledRange(story, story.cluster().newClient(DOOR, gate), owned);
    while (!isEnding) {
      if (random.nextInt(20) == 0) {
        gate.loseReplies(_ -> random.nextInt(3) == 0);
        world.after(Duration.ofMillis(random.nextInt(LONGEST_STOP_MILLIS)), gate::open);
      }
      KeyRange part = partOf(owned, firstShard);
      switch (random.nextInt(12)) {
        case 0 -> fillAndClear(range, anyKey(firstShard) + "/");
        case 1, 2 -> range.delete(part, 1 + random.nextInt(4));
        case 3, 4 -> range.deletePage(new KvRequest.DeleteRange(part, 1 + random.nextInt(4)));
        case 5, 6, 7 -> range.checkReverseScan(part, 1 + random.nextInt(6), random.nextBoolean());
        default -> range.put(Stream.generate(() -> anyKey(firstShard)).limit(6).distinct().toList());
      }
      story.advance(1 + random.nextInt(150));
    }
    range.checkReverseScan(owned, KvLimits.DEFAULT_SCAN_ITEMS, true);
  }

  /** So many keys leave a cleared span in a replica on disk. */
  private static void fillAndClear(ModelledRange range, String prefix) {
    range.put(IntStream.range(0, KvLimits.DEFAULT_DELETED_KEYS).mapToObj(number -> prefix + number).toList());
    range.delete(KeyRange.prefix(prefix), KvLimits.DEFAULT_DELETED_KEYS);
  }

  private KeyRange partOf(KeyRange owned, int firstShard) {
    return owned.intersect(new KeyRange(anyKey(firstShard), anyKey(firstShard))).orElse(owned);
  }

  /** Some keys are the first of their shard. */
  private String anyKey(int firstShard) {
    List<String> suffixes = List.of("", "a", "b", "c", "d");
    return story.key(firstShard + random.nextInt(SHARDS_PER_CLIENT)) + suffixes.get(random.nextInt(suffixes.size()));
  }
}
