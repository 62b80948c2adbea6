package io.flotilla.simulation.scenario.transaction;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.codec.Level;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvRequest.Add;
import io.flotilla.kv.KvRequest.Batch;
import io.flotilla.kv.SessionStamp;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.law.LawBroken;
import io.flotilla.simulation.scenario.Gate;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.cluster.ShardStory;
import io.flotilla.simulation.scenario.cluster.ShardSwarm;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.NavigableSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Clients count and transfer with adds, while shards move, nodes fail, and coordinators stop at random steps. */
public final class AddSwarm {
  private static final String DOOR = "n4";
  private static final int SHARDS = 3;
  private static final long FIRST_BALANCE = 5;
  private static final int LONGEST_STOP_MILLIS = 3_000;

  /** What the clients know about a key to which each add has added 1. */
  private static final class Counter {
    private final NavigableSet<Long> sums = new TreeSet<>();
    private int unknown;
  }

  private final World world;
  private final RandomGenerator random;
  private final ShardStory story;
  private final SortedMap<String, Counter> counters = new TreeMap<>();
  /** By the acknowledged transfers. */
  private final SortedMap<String, Long> balances = new TreeMap<>();
  private boolean isEnding;

  private AddSwarm(World world, int groups) {
    this.world = world;
    random = world.newRandom();
    ClusterSimulation cluster = ClusterSimulation.of(world, 3, 1, groups).config(TransactionStory.CONFIG);
    world.nodes().forEach(Node::start);
    story = new ShardStory(world, cluster, DOOR, SHARDS, 1);
    story.expect(() -> cluster.registry().groups().keySet().stream().allMatch(id -> cluster.levels().of(id) == Level.HIGHEST),
        "the groups do not reach their level");
    for (String key : story.keys()) {
      counters.put(key + "#", new Counter());
      balances.put(key + "$", FIRST_BALANCE);
      cluster.put(DOOR, key + "$", Long.toString(FIRST_BALANCE));
    }
    story.executeAll(IntStream.range(1, groups)
        .mapToObj(i -> new RegistryCommand.MoveShard(story.shards().shards().get(i).id(), "g" + (i + 1), false)));
  }

  public static Scenario scenario() {
    return new Scenario("SWARM9", "Adds", world -> {
      int groups = 2 + world.random().nextInt(2);
      new AddSwarm(world, groups).play(groups);
    });
  }

  private void play(int groups) {
    IntStream.range(0, 3 + random.nextInt(3)).forEach(_ -> story.go(this::work));
    new ShardSwarm(story, random, groups).maybeWithLocalReplicas().disturb();
    isEnding = true;
    world.advance(ShardSwarm.LONGEST_FAULT);
    story.end();
    counters.forEach(this::checkCounter);
    balances.forEach((key, expected) -> {
      long balance = numberOf(key);
      require(balance == expected, "Once only", "%s has %d, but its transfers give %d", key, balance, expected);
    });
  }

  private void work() {
    Gate gate = new Gate(story.cluster().groups(DOOR));
    KvClient client = story.cluster().newClient(DOOR, gate);
    while (!isEnding) {
      if (random.nextInt(10) == 0) {
        gate.loseReplies(_ -> random.nextInt(3) == 0);
        world.after(Duration.ofMillis(random.nextInt(LONGEST_STOP_MILLIS)), gate::open);
      }
      switch (random.nextInt(5)) {
        case 0, 1 -> count(client, anyOf(counters));
        case 2, 3 -> transfer(client, anyOf(balances), anyOf(balances), 1 + random.nextInt(6));
        default -> checkTotal(client);
      }
      story.advance(1 + random.nextInt(300));
    }
  }

  private String anyOf(SortedMap<String, ?> keys) {
    return List.copyOf(keys.keySet()).get(random.nextInt(keys.size()));
  }

  private void count(KvClient client, String key) {
    Counter counter = counters.get(key);
    long highest = counter.sums.isEmpty() ? 0 : counter.sums.last();
    Add add = new Add(Key.of(key), 1);
    switch (random.nextBoolean() ? untilKnown(client, add) : world.kernel().await(client.execute(add))) {
      case KvReply.Found found -> require(found.number() > highest && counter.sums.add(found.number()), "Once only",
          "an add to %s gets %d after %s", key, found.number(), counter.sums);
      case KvReply.OutcomeUnknown _ -> counter.unknown++;
      case KvReply other -> require(other instanceof KvReply.Unavailable, "Contract", "an add gets %s", other);
    }
  }

  /** The deposit is first, so a refusal must undo it. */
  private void transfer(KvClient client, String from, String to, long amount) {
    Batch batch = new Batch(List.of(new Add(Key.of(to), amount), new Add(Key.of(from), -amount).withMin(0)));
    switch (untilKnown(client, batch)) {
      case KvReply.BatchApplied applied -> {
        long left = ((KvReply.Found) applied.replies().getLast()).number();
        require(left >= 0, "Bounds", "a transfer leaves %d in %s", left, from);
        balances.merge(from, -amount, Long::sum);
        balances.merge(to, amount, Long::sum);
      }
      case KvReply.ConditionFailed failed -> require(failed.failedWrite() == 1 && failed.number() < amount, "Bounds",
          "a transfer of %d gets %s", amount, failed);
      case KvReply other -> throw new LawBroken("Contract", "a transfer gets " + other);
    }
  }

  private KvReply untilKnown(KvClient client, KvRequest.Write write) {
    SessionStamp stamp = new SessionStamp(new UUID(random.nextLong(), 0), 0);
    KvReply reply = world.kernel().await(client.execute(write, stamp));
    while (reply instanceof KvReply.OutcomeUnknown || reply instanceof KvReply.Unavailable) {
      story.advance(20);
      reply = world.kernel().await(client.execute(write, stamp));
    }
    return reply;
  }

  private void checkTotal(KvClient client) {
    Batch read = new Batch(balances.keySet().stream().map(TransactionStory::get).toList());
    if (world.kernel().await(client.execute(read)) instanceof KvReply.BatchApplied applied) {
      List<Long> found = applied.replies().stream().map(reply -> ((KvReply.Found) reply).number()).toList();
      long total = found.stream().mapToLong(Long::longValue).sum();
      require(total == FIRST_BALANCE * found.size(), "Bank", "the balances are %s", found);
    }
  }

  private void checkCounter(String key, Counter counter) {
    long number = numberOf(key);
    boolean hasAll = counter.sums.isEmpty() || counter.sums.last() <= number;
    require(hasAll && number <= counter.sums.size() + counter.unknown, "Once only",
        "%s has %d after the sums %s and %d unknown outcomes", key, number, counter.sums, counter.unknown);
  }

  private long numberOf(String key) {
    return switch (world.kernel().await(story.cluster().client(DOOR).get(key))) {
      case KvReply.Found found -> found.number();
      case KvReply.NotFound _ -> 0;
      case KvReply other -> throw new LawBroken("Progress", "the last read of " + key + " gets " + other);
    };
  }
}
