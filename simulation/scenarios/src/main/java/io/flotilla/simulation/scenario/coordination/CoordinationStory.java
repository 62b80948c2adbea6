package io.flotilla.simulation.scenario.coordination;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.Lifetime;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.Topic;
import io.flotilla.kv.WatchId;
import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.kv.coordination.CoordinationException;
import io.flotilla.kv.coordination.Followed;
import io.flotilla.kv.coordination.HeldLock;
import io.flotilla.kv.coordination.Lease;
import io.flotilla.kv.watch.WatchEvent;
import io.flotilla.kv.watch.WatchReply;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.coordination.EveryRevisionOnce;
import io.flotilla.simulation.coordination.LeaseTime;
import io.flotilla.simulation.coordination.OneHolder;
import io.flotilla.simulation.scenario.cluster.ShardStory;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Support for scenarios of leases, locks and watches. Two groups share n1 to n3, and clients use n4. Watchers see all keys from the beginning, and
 * the laws check what they receive.
 */
final class CoordinationStory {
  static final String DOOR = "n4";
  static final List<String> SERVERS = List.of("n1", "n2", "n3");
  /** The keys of {@link ShardStory}, at which shards are split, lie between these units. */
  static final List<String> UNITS = List.of("00{a}", "01{b}", "02{c}", "03{d}");
  static final String PREFIX = "0";
  static final Duration TTL = Duration.ofSeconds(2);
  private static final Topic KEYS = Topic.prefix(PREFIX);
  private static final Duration POLL = Duration.ofMillis(700);

  private record Acknowledged(List<Key> keys, long revision) {}

  final World world;
  final ShardStory shards;
  final LeaseTime leaseTime;
  final RandomGenerator random;
  private final boolean mayLoseHistory;
  private final List<EveryRevisionOnce> watchers = new ArrayList<>();
  private final List<Acknowledged> acknowledged = new ArrayList<>();
  private final Followed followed;
  private boolean isEnding;

  CoordinationStory(World world, boolean mayLoseHistory, String config) {
    this.world = world;
    this.mayLoseHistory = mayLoseHistory;
    random = world.newRandom();
    ClusterSimulation cluster = ClusterSimulation.of(world, SERVERS.size(), 1, 2).config(
        "flotilla { cluster.balance = off, raft { snapshot-after-entries = 20, log-cache-size = 4 KiB }, kv.history-size = %s }"
            .formatted(mayLoseHistory ? "2 KiB" : "16 MiB")).config(config);
    world.nodes().forEach(Node::start);
    shards = new ShardStory(world, cluster, DOOR, 2, 2);
    leaseTime = new LeaseTime(world, cluster.leases());
    followed = await(client().follow(PREFIX));
    watch(() -> DOOR);
  }

  CoordinationClient client() {
    return shards.cluster().client(DOOR);
  }

  <T> T await(CompletionStage<T> result) {
    return world.kernel().await(result);
  }

  Node leader() {
    shards.expect(() -> shards.cluster().leader(ShardMap.FIRST_GROUP).isPresent(), "g1 has no leader");
    return world.node(shards.cluster().leader(ShardMap.FIRST_GROUP).orElseThrow());
  }

  <T> T anyOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** Repeats the write until it is answered. */
  KvReply execute(KvRequest.Write write) {
    SessionStamp stamp = new SessionStamp(new UUID(random.nextLong(), 0), 0);
    KvReply reply = await(client().execute(write, stamp));
    while (reply instanceof KvReply.Unavailable || reply instanceof KvReply.OutcomeUnknown) {
      shards.advance(10);
      reply = await(client().execute(write, stamp));
    }
    return reply;
  }

  KvRequest.Put put(String key, int valueBytes, Lifetime lifetime) {
    byte[] value = new byte[valueBytes];
    random.nextBytes(value);
    return new KvRequest.Put(Key.of(key), value, KvRequest.Condition.ALWAYS, lifetime);
  }

  /** Repeats the action beside the scenario until its end. */
  void repeat(int longestPauseMillis, Runnable action) {
    shards.go(() -> {
      while (!isEnding) {
        action.run();
        shards.advance(1 + random.nextInt(longestPauseMillis));
      }
    });
  }

  // Watches

  /** Starts a watcher at the first revision. It sends each request to the node that the supplier names. */
  void watch(Supplier<String> nodes) {
    EveryRevisionOnce law = new EveryRevisionOnce(world);
    watchers.add(law);
    world.kernel().go("watcher", () -> {
      WatchReply reply = WatchReply.Page.empty(WatchId.of(KEYS, 0));
      while (reply instanceof WatchReply.Page page) {
        // Sometimes the connection breaks in the middle of a page.
        boolean breaks = page.events().size() > 1 && random.nextInt(4) == 0;
        List<WatchEvent> arrived = breaks ? page.events().subList(0, page.events().size() / 2) : page.events();
        arrived.forEach(law::onEvent);
        reply = poll(nodes.get(), WatchId.parse(KEYS, (breaks ? arrived.getLast().id() : page.next()).text()).orElseThrow());
      }
      require(mayLoseHistory, EveryRevisionOnce.NAME, "the history is large enough for all changes, but a watcher gets %s", reply);
      watchers.remove(law);
    });
  }

  private WatchReply poll(String node, WatchId after) {
    CompletableFuture<WatchReply> reply = shards.cluster().client(node).watches().next(KEYS, after, POLL).toCompletableFuture();
    world.after(POLL.plusMillis(100), () -> reply.complete(WatchReply.Page.empty(after))); // The node may be dead.
    return await(reply);
  }

  /** Writes two keys in one batch. */
  void writePair(String unit, int valueBytes) {
    KvRequest.Batch batch = new KvRequest.Batch(List.of(put(unit + "x", valueBytes, Lifetime.PERMANENT), put(unit + "y", valueBytes, Lifetime.PERMANENT)));
    acknowledged.add(new Acknowledged(batch.keys(), revisionOf(execute(batch))));
  }

  private static long revisionOf(KvReply batch) {
    return ((KvReply.Written) ((KvReply.BatchApplied) batch).replies().getFirst()).revision();
  }

  void writeAnything() {
    String unit = anyOf(UNITS);
    switch (random.nextInt(6)) {
      case 0 -> execute(new KvRequest.Delete(Key.of(unit + "x"), KvRequest.Condition.ALWAYS));
      case 1 -> execute(new KvRequest.Batch(List.of(put(unit + "refused", 1, Lifetime.PERMANENT),
          new KvRequest.Delete(Key.of(unit + "absent"), new KvRequest.Condition.VersionIs(1)))));
      case 2 -> putWithTtl(unit);
      default -> writePair(unit, 8);
    }
  }

  // Leases and locks

  /** Writes a key whose lease is never renewed. */
  void putWithTtl(String unit) {
    long sentNanos = world.nowNanos();
    KvReply reply = execute(put(unit + "leased" + random.nextInt(3), 1, new Lifetime.Ttl(TTL)));
    leaseTime.onAbandoned(((KvReply.Written) reply).newLease().orElseThrow(), sentNanos, TTL);
  }

  Lease lease(String unit) {
    Lease lease = await(client().lease(unit, TTL));
    leaseTime.onHeld(lease);
    return lease;
  }

  OneHolder watchLock(String lock, int permits) {
    OneHolder law = new OneHolder(world, permits);
    await(client().watch(Topic.lock(lock), law::onEvent));
    return law;
  }

  /** Starts clients that take the lock in turn until the end. They write under its guard, also after they have released it. */
  void contend(String unit, int permits, int clients) {
    OneHolder law = watchLock(unit + "lock", permits);
    for (int i = 0; i < clients; i++) {
      repeat(200, () -> {
        try {
          useLock(unit, permits, law);
        } catch (CoordinationException refused) {
          require(!(refused.reply() instanceof KvReply.Conflict), OneHolder.NAME, "a lease has lost its place: %s", refused.reply());
        }
      });
    }
  }

  private void useLock(String unit, int permits, OneHolder law) {
    Lease lease = lease(unit);
    execute(put(unit + "leased", 1, lease.lifetime()));
    HeldLock lock = await(client().semaphore(unit + "lock", permits, lease));
    law.onTold(lock.token(), lease);
    shards.advance(random.nextInt(500));
    writeGuarded(unit, lock, law);
    law.onReleasing(lock.token());
    await(random.nextBoolean() ? lock.release() : lease.revoke());
    writeGuarded(unit, lock, law);
    await(lease.revoke());
  }

  /** Returns whether the write was applied. */
  boolean writeGuarded(String unit, HeldLock lock, OneHolder law) {
    KvReply reply = execute(KvRequest.Batch.when(lock.check()).then(put(unit + "guarded", 1, Lifetime.PERMANENT)));
    if (reply instanceof KvReply.BatchApplied) {
      law.onWritten(lock.token(), revisionOf(reply));
    }
    return reply instanceof KvReply.BatchApplied;
  }

  // The end

  /** Faults must have stopped. Waits until all leases have ended, and compares what the watchers have with a scan. */
  void end() {
    isEnding = true;
    shards.end();
    UNITS.forEach(this::putWithTtl); // All other leases end before these.
    leaseTime.expectEnds(TTL.plus(LeaseTime.LATEST));
    List<String> scanned = EveryRevisionOnce.summaryOf(scan());
    require(scanned.stream().noneMatch(item -> item.contains("leased")), LeaseTime.NAME, "keys outlive their lease: %s", scanned);
    require(scanned.stream().noneMatch(item -> item.contains("refused")), EveryRevisionOnce.NAME, "a refused batch has left %s", scanned);
    UNITS.forEach(unit -> require(await(client().execute(new KvRequest.GetLock(Key.of(unit + "lock")))) instanceof KvReply.LockState lock
        && lock.count() == 0, LeaseTime.NAME, "the lock of %s outlives its leases", unit));
    for (int waits = 0; !copies().allMatch(scanned::equals); waits++) {
      require(waits < 100, EveryRevisionOnce.NAME, "a scan gives %s, but the events give %s", scanned, copies().toList());
      shards.advance(100);
    }
    watchers.forEach(law -> acknowledged.forEach(batch ->
        require(law.hasWhole(batch.keys, batch.revision), EveryRevisionOnce.NAME, "no event has all of %s", batch)));
  }

  private Stream<List<String>> copies() {
    return Stream.concat(Stream.of(followed.items()), watchers.stream().map(EveryRevisionOnce::items)).map(EveryRevisionOnce::summaryOf);
  }

  private List<KvReply.Item> scan() {
    List<KvReply.Item> items = new ArrayList<>();
    Optional<String> cursor = Optional.empty();
    do {
      KvReply.Scanned page = (KvReply.Scanned) await(client().execute(new KvRequest.Scan(Key.of(PREFIX).utf8(), Optional.empty(), Optional.empty(),
          KvLimits.MAX_SCAN_ITEMS, cursor, KvRequest.Consistency.LINEARIZABLE)));
      items.addAll(page.items());
      cursor = page.cursor();
    } while (cursor.isPresent());
    return items;
  }
}
