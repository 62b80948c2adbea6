package io.flotilla.simulation.scenario.cache;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.codec.Level;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.Lifetime;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.cache.NearCaches;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.kv.KvCalls;
import io.flotilla.simulation.linearizability.Call;
import io.flotilla.simulation.linearizability.Operation;
import io.flotilla.simulation.linearizability.Outcome;
import io.flotilla.simulation.scenario.cluster.ShardStory;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * A cluster with three shards, of which the second begins in g2. Writers use the node {@link #DOOR}, which has no
 * replicas. The history of all writes and of all cached reads must be linearizable.
 */
final class CacheStory {
  static final String DOOR = "n4";
  static final String PREFIX = "0";
  static final String IN_G1 = "00a";
  static final String IN_G2 = "01a";
  static final String WRITERS_WAIT = "Writers wait briefly";
  static final String CACHES_FILL = "Caches fill";
  static final Duration FOR_A_LIVE_CLIENT = Duration.ofMillis(200);
  static final Duration FOR_A_DEAD_CLIENT = Duration.ofSeconds(3);
  private static final Duration FILL_LIMIT = Duration.ofSeconds(10);
  private static final String CONFIG =
      "flotilla { cluster.balance = off, raft.snapshot-after-entries = 20, kv.history-size = 4 KiB }";

  final World world;
  final ClusterSimulation cluster;
  final ShardStory shards;
  private final List<CachingClient> clients = new ArrayList<>();
  private final List<Operation> history = new ArrayList<>();
  private long moment;
  private boolean isEnding;

  CacheStory(World world, int groups, String config) {
    this.world = world;
    cluster = ClusterSimulation.of(world, 3, 1, groups).config(CONFIG).config(config);
    world.nodes().forEach(Node::start);
    shards = new ShardStory(world, cluster, DOOR, 3, 1);
    shards.expect(() -> cluster.registry().groups().keySet().stream().allMatch(id -> cluster.levels().of(id) == Level.HIGHEST),
        "the groups do not reach their level");
    move(IN_G2, "g2");
  }

  /** Moves the key's shard, and waits until that has ended. */
  void move(String key, String group) {
    String shard = shards.shards().shardOf(Key.of(key).utf8()).id();
    shards.changes().execute(new RegistryCommand.MoveShard(shard, group, false));
    shards.expect(() -> shards.groupOf(key).equals(group) && !shards.isMoving(), "the shard does not move");
  }

  boolean isEnding() {
    return isEnding;
  }

  void end() {
    isEnding = true;
    clients.forEach(CachingClient::close);
    shards.end();
    shards.world().checkLinearizable(history);
  }

  // Caches

  CachingClient newClient() {
    return newClient(PREFIX, 1, () -> cluster.caches(DOOR));
  }

  CachingClient newClient(String prefix, double clockRate, Supplier<NearCaches> nodes) {
    CachingClient client = new CachingClient(world, prefix, clockRate, nodes);
    clients.add(client);
    shards.go(client::keep);
    return client;
  }

  /** A new client that has the key in its cache. */
  CachingClient caching(String key) {
    return filled(newClient(), key);
  }

  /** Reads until the answer comes from the cache. */
  CachingClient filled(CachingClient client, String key) {
    long untilNanos = world.nowNanos() + FILL_LIMIT.toNanos();
    for (long hits = client.cache.hits(); client.cache.hits() == hits; shards.advance(5)) {
      require(world.nowNanos() < untilNanos, CACHES_FILL, "%s is not cached within %s", key, FILL_LIMIT);
      read(client, key);
    }
    return client;
  }

  void read(CachingClient client, String key) {
    long invoked = ++moment;
    note(key, new Call.Get(), client.get(key), invoked);
  }

  // Writers

  void put(String key) {
    write(key, new Call.Put(newValue()));
  }

  String newValue() {
    return ++moment + ",";
  }

  /** Also reads, past all caches. */
  void write(String key, Call call) {
    long invoked = ++moment;
    note(key, call, KvCalls.outcome(untilKnown(cluster.client(DOOR), KvCalls.request(key, call))), invoked);
  }

  void add(String key) {
    long invoked = ++moment;
    KvReply.Found sum = (KvReply.Found) untilKnown(cluster.client(DOOR), new KvRequest.Add(Key.of(key), 1));
    note(key, new Call.Put(Long.toString(sum.number())), new Outcome.Written(sum.version()), invoked);
  }

  /** The end of the lease is a delete at an unknown time. */
  void putWithLease(String key) {
    long invoked = ++moment;
    String value = newValue();
    KvRequest put = new KvRequest.Put(Key.of(key), value.getBytes(StandardCharsets.UTF_8), KvRequest.Condition.ALWAYS,
        new Lifetime.Ttl(KvLimits.MIN_TTL));
    note(key, new Call.Put(value), KvCalls.outcome(untilKnown(cluster.client(DOOR), put)), invoked);
    note(key, new Call.Delete(), new Outcome.Unknown(), invoked);
  }

  /** One batch, which is a transaction if the keys are in several groups. The keys must differ. */
  void putAll(KvClient client, String... keys) {
    long invoked = ++moment;
    Call put = new Call.Put(newValue());
    List<KvRequest.Operation> puts = List.of(keys).stream().map(key -> (KvRequest.Operation) KvCalls.request(key, put)).toList();
    KvReply.BatchApplied applied = (KvReply.BatchApplied) untilKnown(client, new KvRequest.Batch(puts));
    IntStream.range(0, keys.length).forEach(i -> note(keys[i], put, KvCalls.outcome(applied.replies().get(i)), invoked));
  }

  private KvReply untilKnown(KvClient client, KvRequest request) {
    SessionStamp stamp = new SessionStamp(new UUID(9, ++moment), 0);
    long untilNanos = world.nowNanos() + ShardStory.LIMIT.toNanos();
    while (true) {
      KvReply reply = world.kernel().await(
          request instanceof KvRequest.Write write ? client.execute(write, stamp) : client.execute(request));
      if (!(reply instanceof KvReply.OutcomeUnknown || reply instanceof KvReply.Unavailable)) {
        return reply;
      }
      require(world.nowNanos() < untilNanos, WRITERS_WAIT, "a request still gets %s after %s", reply, ShardStory.LIMIT);
      shards.advance(20);
    }
  }

  void within(Duration limit, Runnable write) {
    long startNanos = world.nowNanos();
    write.run();
    Duration took = Duration.ofNanos(world.nowNanos() - startNanos);
    require(took.compareTo(limit) <= 0, WRITERS_WAIT, "a write takes %s, but must take at most %s", took, limit);
  }

  private void note(String key, Call call, Outcome outcome, long invoked) {
    history.add(new Operation(0, key, call, outcome, invoked, ++moment));
  }
}
