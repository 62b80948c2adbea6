package io.flotilla.simulation.scenario.coordination;

import static io.flotilla.simulation.law.LawBroken.require;
import static io.flotilla.simulation.scenario.coordination.CoordinationStory.SERVERS;
import static io.flotilla.simulation.scenario.coordination.CoordinationStory.TTL;
import static io.flotilla.simulation.scenario.coordination.CoordinationStory.UNITS;

import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.Lifetime;
import io.flotilla.kv.Topic;
import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.kv.coordination.HeldLock;
import io.flotilla.kv.coordination.Lease;
import io.flotilla.kv.watch.WatchEvent;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.coordination.EveryRevisionOnce;
import io.flotilla.simulation.coordination.LeaseTime;
import io.flotilla.simulation.coordination.OneHolder;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.cluster.ShardStory;
import io.flotilla.simulation.scenario.cluster.ShardSwarm;
import io.flotilla.simulation.world.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Leases, locks and watches under the failures that are most likely to break them. */
public final class CoordinationScenarios {
  private static final String UNIT = UNITS.getFirst();
  private static final String LOCK = UNIT + "lock";

  private CoordinationScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        of("CO1", "LeasesIgnoreWallClocks", false, "", CoordinationScenarios::wallClocks),
        of("CO2", "LeaderIsKilledAtExpiry", false, "", CoordinationScenarios::killAtExpiry),
        of("CO3", "SnapshotIsInstalledUnderWatcher", false, "", CoordinationScenarios::nodeBehind),
        of("CO4", "WatchersSurviveRestartOfAll", false, "", CoordinationScenarios::restartAll),
        of("CO5", "HolderSleepsPastItsLease", false, "", CoordinationScenarios::sleepingHolder),
        of("CO6", "LeasesAndWatchersMove", false, "", CoordinationScenarios::moves),
        of("CO7", "LeasesInAFullStore", true, "flotilla.raft.max-state-size = 64 KiB", CoordinationScenarios::fullStore),
        of("CO8", "QueueIsServedInOrder", true, "flotilla.kv.history-size = 0", CoordinationScenarios::queue),
        of("CO9", "LostHistoryIsReported", true, "", CoordinationScenarios::lostHistory),
        of("CO10", "LargeEventsStayWhole", false, "", CoordinationScenarios::largeEvents),
        of("CO11", "LeasesKeepTheirTimeInAMove", false, "", CoordinationScenarios::grantsDuringMove),
        new Scenario("CO12", "OverdueStepsFollowAtOnce", AlarmScenarios::overdueSteps),
        new Scenario("CO13", "AlarmWithoutEffectIsPaced", AlarmScenarios::stepsWithoutEffect),
        new Scenario("CO14", "AlarmWithoutDeadlineIsPaced", AlarmScenarios::stepsWithoutDeadline));
  }

  /** Random faults, moves, splits and merges while clients use leases, locks and watches. */
  public static Scenario swarm() {
    return new Scenario("SWARM5", "Coordination", world -> {
      CoordinationStory story = new CoordinationStory(world, world.random().nextInt(4) == 0, "");
      useEverything(story);
      story.repeat(2000, () -> jumpWallClocks(story));
      new ShardSwarm(story.shards, story.random, 2).maybeWithLocalReplicas().disturb();
      world.advance(ShardSwarm.LONGEST_FAULT);
      story.end();
    });
  }

  private static Scenario of(String id, String title, boolean mayLoseHistory, String config, Consumer<CoordinationStory> play) {
    return new Scenario(id, title, world -> {
      CoordinationStory story = new CoordinationStory(world, mayLoseHistory, config);
      play.accept(story);
      story.end();
    });
  }

  private static void useEverything(CoordinationStory story) {
    story.watch(() -> story.world.idOf(1 + story.random.nextInt(SERVERS.size())));
    story.repeat(150, story::writeAnything);
    story.contend(UNIT, 1, 2);
    story.contend(UNITS.getLast(), 2, 3);
  }

  private static void jumpWallClocks(CoordinationStory story) {
    story.world.nodes().forEach(node -> node.jumpWallClock(Duration.ofHours(story.random.nextInt(-5, 6))));
  }

  private static void wallClocks(CoordinationStory story) {
    story.putWithTtl(UNIT);
    story.shards.advance(500);
    story.putWithTtl(UNIT);
    story.world.nodes().forEach(node -> node.jumpWallClock(Duration.ofHours(3)));
    story.shards.advance(200);
    jumpWallClocks(story);
    story.leaseTime.expectEnds(TTL);
  }

  /** The leader dies just before, during or after the command that ends the lease. */
  private static void killAtExpiry(CoordinationStory story) {
    for (int round = 0; round < 3; round++) {
      story.putWithTtl(UNIT);
      story.world.advance(TTL.plusMillis(story.random.nextInt(-10, 60)));
      Node leader = story.leader();
      leader.crash();
      story.leader();
      story.leaseTime.expectEnds(LeaseTime.LATEST);
      leader.start();
    }
  }

  /** Watchers use a node that misses many writes. It receives a snapshot, becomes the leader, and must then have the whole history. */
  private static void nodeBehind(CoordinationStory story) {
    Node behind = story.world.node(story.leader().id().equals("n1") ? "n2" : "n1");
    story.watch(behind::id);
    story.watch(() -> story.anyOf(SERVERS));
    story.world.network().disconnect(behind);
    writeUntilSnapshot(story);
    story.world.network().reconnect(behind);
    ClusterSimulation cluster = story.shards.cluster();
    cluster.expectDone(ShardStory.LIMIT, () -> cluster.admin(behind.id()).transferLeadership(ShardMap.FIRST_GROUP, behind.id()));
    story.shards.advance(500);
    story.watch(() -> CoordinationStory.DOOR);
  }

  /** A replica saves a snapshot only when its log is larger than its state. Refused writes enlarge only the log. */
  private static void writeUntilSnapshot(CoordinationStory story) {
    for (int i = 0; i < 25; i++) {
      story.writeAnything();
      story.execute(new KvRequest.Put(Key.of(UNIT), new byte[8000], new KvRequest.Condition.VersionIs(1)));
    }
    story.shards.advance(200);
  }

  private static void restartAll(CoordinationStory story) {
    useEverything(story);
    writeUntilSnapshot(story);
    SERVERS.forEach(id -> story.world.node(id).crash());
    story.shards.advance(story.random.nextInt(3000));
    SERVERS.forEach(id -> story.world.node(id).start());
    story.watch(() -> story.anyOf(SERVERS));
    story.shards.advance(1000);
  }

  private static void sleepingHolder(CoordinationStory story) {
    OneHolder law = story.watchLock(LOCK, 1);
    Node sleeper = story.world.node(story.leader().id().equals("n1") ? "n2" : "n1");
    CoordinationClient client = story.shards.cluster().client(sleeper.id());
    Lease sleeping = story.await(client.lease(UNIT, TTL));
    story.leaseTime.onHeld(sleeping);
    HeldLock old = story.await(client.lock(LOCK, sleeping));
    Lease waiting = story.lease(UNIT);
    CompletableFuture<HeldLock> next = story.client().lock(LOCK, waiting);
    story.world.advance(TTL.multipliedBy(2));
    require(!next.isDone() && story.writeGuarded(UNIT, old, law), OneHolder.NAME, "a holder that renews its lease has lost the lock");
    sleeper.pause();
    require(story.world.kernel().until(next::isDone, TTL.plus(LeaseTime.LATEST)), LeaseTime.NAME, "the lock is not passed on");
    sleeper.resume();
    require(!story.writeGuarded(UNIT, old, law) && story.writeGuarded(UNIT, next.join(), law), OneHolder.NAME, "the wrong holder can write");
    require(sleeping.lost().toCompletableFuture().isDone(), LeaseTime.NAME, "the holder does not notice that its lease is lost");
    story.await(waiting.revoke());
  }

  private static void moves(CoordinationStory story) {
    useEverything(story);
    Lease kept = story.lease(UNIT);
    story.shards.advance(2000);
    for (String group : List.of("g2", "g1", "g2")) {
      story.await(story.shards.admin().split("s1", Optional.of("01")));
      moveAll(story, group);
      story.await(story.shards.admin().merge("s1", Optional.empty()));
      story.shards.advance(300);
    }
    story.watch(() -> CoordinationStory.DOOR);
    require(kept.isValid(), LeaseTime.NAME, "a lease is lost in a move");
    story.await(kept.revoke());
  }

  /** The time of g1 runs because it has a lease, while g2 rests. Then leases are granted at each step of a move. */
  private static void grantsDuringMove(CoordinationStory story) {
    Lease kept = story.lease(UNIT);
    story.shards.advance(5000);
    story.shards.moveAll("g2");
    while (!story.shards.groupOf(UNIT).equals("g2")) {
      story.putWithTtl(UNIT);
    }
    story.leaseTime.expectEnds(TTL.plus(LeaseTime.LATEST));
    story.await(kept.revoke());
  }

  private static void moveAll(CoordinationStory story, String group) {
    story.shards.moveAll(group);
    story.shards.expect(() -> !story.shards.isMoving() && story.shards.shards().shards().stream().allMatch(shard -> shard.group().equals(group)),
        "the shards do not move");
  }

  private static void fullStore(CoordinationStory story) {
    Lease kept = story.lease(UNIT);
    HeldLock lock = story.await(story.client().lock(LOCK, kept));
    story.putWithTtl(UNIT);
    story.shards.advance(1000);
    // Small keys take more memory than their commands. So the store is then so full that the end of a lease does not make room.
    story.execute(new KvRequest.Batch(IntStream.range(0, 400).mapToObj(key -> story.put(UNIT + key, 1, kept.lifetime())).toList()));
    story.leaseTime.expectEnds(TTL);
    story.world.advance(TTL.multipliedBy(2));
    require(story.await(story.client().put(UNIT, new byte[1])) instanceof KvReply.Unavailable, "Contract", "the store is not full");
    require(story.await(lock.release()) instanceof KvReply.Ended && story.await(kept.revoke()) instanceof KvReply.Ended, LeaseTime.NAME,
        "a full store does not renew or end a lease");
    story.execute(new KvRequest.Delete(Key.of("first"), KvRequest.Condition.ALWAYS));
  }

  /** The history is so short that waiters miss their event. The second waiter gives up. */
  private static void queue(CoordinationStory story) {
    List<Lease> leases = Stream.generate(() -> story.lease(UNIT)).limit(6).toList();
    List<CompletableFuture<HeldLock>> turns = new ArrayList<>();
    for (Lease lease : leases) {
      turns.add(story.client().elect(LOCK, new byte[] {(byte) turns.size()}, lease));
      story.shards.advance(100);
    }
    turns.remove(2).cancel(false);
    require(story.await(story.client().tryLock(LOCK, leases.get(2))).isEmpty(), OneHolder.NAME, "a lock that is held can be taken");
    while (!turns.isEmpty()) {
      CompletableFuture<HeldLock> first = turns.removeFirst();
      require(story.world.kernel().until(first::isDone, TTL) && turns.stream().noneMatch(CompletableFuture::isDone), OneHolder.NAME,
          "the lock does not go to the first in the queue");
      var _ = first.join().release();
      story.writePair(UNIT, 1);
    }
    leases.forEach(lease -> story.await(lease.revoke()));
  }

  /** An idle watcher stays within the history. One that starts too early is refused, also after a move. */
  private static void lostHistory(CoordinationStory story) {
    List<WatchEvent> events = new ArrayList<>();
    story.await(story.client().watch(Topic.key("idle"), events::add));
    for (int i = 0; i < 40; i++) {
      story.execute(story.put(UNIT, i < 30 ? 1 : 400, Lifetime.PERMANENT));
      story.shards.advance(20);
    }
    story.execute(story.put("idle", 1, Lifetime.PERMANENT));
    require(story.world.kernel().until(() -> events.size() == 1, TTL), EveryRevisionOnce.NAME, "an idle watcher has fallen out of the history");
    moveAll(story, "g2");
    story.watch(() -> CoordinationStory.DOOR);
  }

  /** Each event needs two messages, and the history needs several pages of a move. */
  private static void largeEvents(CoordinationStory story) {
    UNITS.forEach(unit -> story.writePair(unit, 150_000));
    story.watch(() -> story.anyOf(SERVERS));
    moveAll(story, "g2");
    story.watch(() -> CoordinationStory.DOOR);
  }
}
