package io.flotilla.simulation.scenario.cache;

import static io.flotilla.simulation.law.LawBroken.require;
import static io.flotilla.simulation.scenario.cache.CacheStory.CACHES_FILL;
import static io.flotilla.simulation.scenario.cache.CacheStory.DOOR;
import static io.flotilla.simulation.scenario.cache.CacheStory.FOR_A_DEAD_CLIENT;
import static io.flotilla.simulation.scenario.cache.CacheStory.FOR_A_LIVE_CLIENT;
import static io.flotilla.simulation.scenario.cache.CacheStory.IN_G1;
import static io.flotilla.simulation.scenario.cache.CacheStory.IN_G2;
import static io.flotilla.simulation.scenario.cache.CacheStory.PREFIX;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.kv.CacheHold;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.SavedKey;
import io.flotilla.kv.VoteCommand;
import io.flotilla.kv.backup.Answer;
import io.flotilla.kv.backup.Outline;
import io.flotilla.kv.backup.Restores;
import io.flotilla.kv.cache.NearCaches;
import io.flotilla.simulation.linearizability.Call;
import io.flotilla.simulation.linearizability.Outcome;
import io.flotilla.simulation.scenario.Gate;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.cache.CachingClient.Place;
import io.flotilla.simulation.world.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** One scenario for each rule of the near-cache. */
public final class CacheScenarios {
  private static final List<String> REPLICAS = List.of("n1", "n2", "n3");

  private CacheScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        of("NC1", "EachWriteEmptiesTheCache", CacheScenarios::eachWrite),
        of("NC2", "DeadCacheDelaysAWrite", CacheScenarios::deadClient),
        of("NC3", "CacheWithASlowClock", CacheScenarios::slowClock),
        of("NC4", "CacheHoldIsAnsweredLate", CacheScenarios::lateAnswer),
        of("NC5", "CacheHoldIsRenewedLate", CacheScenarios::lateRenewal),
        of("NC6", "CacheIsFilledLate", CacheScenarios::lateFill),
        of("NC7", "CacheHoldIsReleasedLate", CacheScenarios::lateRelease),
        of("NC8", "CacheHoldOutlastsRestarts", CacheScenarios::restarts),
        of("NC9", "CacheMeetsAPreparedTransaction", CacheScenarios::preparedTransaction),
        of("NC10", "MoveWaitsForACache", CacheScenarios::move),
        of("NC11", "CacheWithAnOutdatedShardMap", CacheScenarios::outdatedMap),
        of("NC12", "LeasedKeyIsNotCached", CacheScenarios::leasedKey),
        of("NC13", "RestoreWaitsForCaches", CacheScenarios::restore),
        of("NC14", "WritersGoBeforeCaches", CacheScenarios::writersFirst),
        of("NC15", "CacheLastsBesideOtherWrites", CacheScenarios::otherWrites),
        of("NC16", "CacheOfAFullStore", "flotilla.raft.max-state-size = 64 KiB", CacheScenarios::fullStore),
        of("NC17", "RenewedCacheHoldLasts", CacheScenarios::renewedHold));
  }

  private static Scenario of(String id, String title, Consumer<CacheStory> play) {
    return of(id, title, "", play);
  }

  private static Scenario of(String id, String title, String config, Consumer<CacheStory> play) {
    return new Scenario(id, title, world -> {
      CacheStory story = new CacheStory(world, 2, config);
      play.accept(story);
      story.end();
    });
  }

  private static void eachWrite(CacheStory story) {
    KvClient store = story.cluster.client(DOOR);
    List<CachingClient> clients = List.of(story.newClient(), story.newClient());
    List<Runnable> writes = List.of(
        () -> story.write(IN_G2, new Call.Cas(0, "1")),
        () -> story.add(IN_G2),
        () -> story.put(IN_G2),
        () -> story.write(IN_G2, new Call.Append("+")),
        () -> story.write(IN_G2, new Call.Delete()),
        () -> story.putAll(store, IN_G2, IN_G2 + "b"),
        () -> story.putAll(store, IN_G1, IN_G2),
        () -> story.putWithLease(IN_G2));
    for (Runnable write : writes) {
      clients.forEach(client -> story.filled(client, IN_G2));
      story.within(FOR_A_LIVE_CLIENT, write);
      clients.forEach(client -> story.read(client, IN_G2));
    }
  }

  /** In the second round, nothing is written while the hold expires. The group must not rest before that. */
  private static void deadClient(CacheStory story) {
    CachingClient client = story.caching(IN_G1);
    client.abandonHold();
    story.within(FOR_A_DEAD_CLIENT, () -> story.put(IN_G1));
    story.read(client, IN_G1);
    client.resume();
    story.filled(client, IN_G1).abandonHold();
    story.shards.advance(10_000);
    story.within(FOR_A_LIVE_CLIENT, () -> story.put(IN_G1));
  }

  /** Writes of another key let the group notice the hold's end at once. */
  private static void slowClock(CacheStory story) {
    REPLICAS.forEach(node -> story.world.node(node).runClockAt(1.0045));
    CachingClient client = story.filled(story.newClient(PREFIX, 0.9955, () -> story.cluster.caches(DOOR)), IN_G2);
    client.abandonHold();
    story.world.after(Duration.ofMillis(1_900), () -> story.shards.go(() -> {
      for (int i = 0; i < 100; i++) {
        story.cluster.client(DOOR).put("02b", new byte[0]);
        story.shards.advance(1);
      }
    }));
    story.filled(client, IN_G1);
    story.put(IN_G1);
    story.read(client, IN_G1);
  }

  private static void lateAnswer(CacheStory story) {
    CachingClient client = story.newClient();
    client.stopAt(Place.AFTER_TAKE);
    story.shards.advance(1_000);
    client.resume();
    client.abandonHold();
    story.filled(client, IN_G1);
    story.put(IN_G1);
    story.read(client, IN_G1);
  }

  /** The renewal is sent in time, but arrives after the hold has expired and a key has changed. */
  private static void lateRenewal(CacheStory story) {
    CachingClient client = story.caching(IN_G1);
    client.stopAt(Place.TAKE);
    story.shards.advance(1_000);
    story.put(IN_G1);
    client.resume();
    story.shards.advance(50);
    story.read(client, IN_G1);
  }

  /** The client trusts its cache beyond the hold's first deadline, so the write must wait for the renewed one. */
  private static void renewedHold(CacheStory story) {
    CachingClient client = story.caching(IN_G1);
    story.shards.advance(1_500);
    client.abandonHold();
    story.put(IN_G1);
    story.read(client, IN_G1);
  }

  /** The answer to a read arrives during the next hold. */
  private static void lateFill(CacheStory story) {
    CachingClient client = story.caching(IN_G2);
    client.stopAt(Place.AFTER_READ);
    story.shards.go(() -> story.read(client, IN_G1));
    story.shards.advance(50);
    story.put(IN_G1);
    story.shards.expect(client.cache::isHeld, "the client gets no new hold");
    client.resume();
    story.shards.advance(50);
    story.read(client, IN_G1);
  }

  /** First the answer to a release is late, and then a copy of that release. */
  private static void lateRelease(CacheStory story) {
    CachingClient client = story.caching(IN_G1);
    CacheHold first = client.latestHold().orElseThrow();
    client.stopAt(Place.AFTER_RELEASE);
    story.put(IN_G1);
    story.read(client, IN_G1);
    client.resume();
    story.filled(client, IN_G1).abandonHold();
    story.world.kernel().await(story.cluster.caches(DOOR).release(first));
    story.put(IN_G1);
    story.read(client, IN_G1);
  }

  /** The other writes make the replicas save the hold in a snapshot. */
  private static void restarts(CacheStory story) {
    CachingClient client = story.newClient();
    for (List<String> nodes : List.of(List.of(story.cluster.leader("g1").orElseThrow()), REPLICAS)) {
      story.filled(client, IN_G1).abandonHold();
      for (int i = 0; i < 45; i++) {
        story.cluster.put(DOOR, "other", "x".repeat(2_000));
      }
      nodes.stream().map(story.world::node).forEach(Node::crash);
      nodes.stream().map(story.world::node).forEach(Node::start);
      story.put(IN_G1);
      story.read(client, IN_G1);
      client.resume();
      story.shards.advance(1_000);
    }
  }

  /** The transaction has its reply, and its commits are still on their way when the hold begins. */
  private static void preparedTransaction(CacheStory story) {
    Gate gate = new Gate(story.cluster.groups(DOOR));
    gate.hold(Gate.commands(VoteCommand.Commit.class));
    story.putAll(story.cluster.newClient(DOOR, gate), IN_G1, IN_G2);
    CachingClient client = story.newClient();
    story.shards.expect(client.cache::isHeld, "the client gets no hold");
    story.world.after(Duration.ofMillis(100), gate::open);
    story.filled(client, IN_G1);
    story.shards.advance(200);
    story.read(client, IN_G1);
  }

  /** The client holds only the group that the shard leaves. */
  private static void move(CacheStory story) {
    CachingClient client = story.filled(story.newClient(IN_G1, 1, () -> story.cluster.caches(DOOR)), IN_G1);
    client.abandonHold();
    story.move(IN_G1, "g2");
    story.put(IN_G1);
    story.read(client, IN_G1);
    client.resume();
    story.filled(client, IN_G1);
    story.within(Duration.ofSeconds(1), () -> story.move(IN_G1, "g1"));
    story.filled(client, IN_G1);
  }

  private static void outdatedMap(CacheStory story) {
    ClusterDirectory outdated = new ClusterDirectory(story.cluster.view(DOOR));
    NearCaches node = new NearCaches(story.cluster.client(DOOR), story.cluster.groups(DOOR), outdated);
    story.move(IN_G1, "g2");
    CachingClient client = story.newClient(IN_G1, 1, () -> node);
    story.shards.advance(100);
    story.read(client, IN_G1);
    story.put(IN_G1);
    story.read(client, IN_G1);
    outdated.publish(story.cluster.view(DOOR));
    story.filled(client, IN_G1);
  }

  private static void leasedKey(CacheStory story) {
    story.putWithLease(IN_G1);
    CachingClient client = story.caching(IN_G2);
    story.read(client, IN_G1);
    story.shards.advance(2_000);
    story.write(IN_G1, new Call.Get());
    story.filled(client, IN_G1);
  }

  /** New clients keep coming and dying, and the first one knows that the key is absent. */
  private static void restore(CacheStory story) {
    story.world.kernel().await(story.cluster.client(DOOR).execute(new KvRequest.Delete(Key.of("first"), KvRequest.Condition.ALWAYS)));
    SavedKey saved = new SavedKey(Key.of(IN_G1), new byte[0], 1, 1, 1, Optional.empty());
    Outline.Builder keys = new Outline.Builder();
    keys.add(saved);
    Instant now = Instant.parse("2030-01-01T00:00:00Z");
    Restores restores = story.cluster.restores(DOOR, story.cluster.groups(DOOR));
    story.move(IN_G2, "g1");
    CachingClient client = story.caching(IN_G1);
    client.abandonHold();
    dieOneAfterAnother(story);
    long id = done(story, restores.begin(keys.build("the backup", now, 1), now)).id();
    done(story, restores.load(id, List.of(saved)));
    done(story, restores.finish(id, 1));
    Outcome found = client.get(IN_G1);
    require(found instanceof Outcome.Found, "Linearizability", "after the restore, the cache says %s", found);
  }

  private static <T> T done(CacheStory story, CompletionStage<Answer<T>> step) {
    Answer<T> answer = story.world.kernel().await(step);
    require(answer instanceof Answer.Done, CacheStory.WRITERS_WAIT, "a step of the restore gets %s", answer);
    return ((Answer.Done<T>) answer).value();
  }

  private static void dieOneAfterAnother(CacheStory story) {
    story.shards.go(() -> {
      for (int i = 0; i < 20 && !story.isEnding(); i++) {
        story.newClient().stopAt(Place.AFTER_TAKE);
        story.shards.advance(300);
      }
    });
  }

  /** One client renews its hold and never releases it. Then new clients keep coming and dying. */
  private static void writersFirst(CacheStory story) {
    CachingClient client = story.caching(IN_G1);
    client.stopPolling();
    client.stopAt(Place.RELEASE);
    story.shards.advance(1_000);
    story.within(FOR_A_DEAD_CLIENT, () -> story.put(IN_G1));
    dieOneAfterAnother(story);
    story.shards.advance(100);
    story.within(FOR_A_DEAD_CLIENT, () -> story.putAll(story.cluster.client(DOOR), IN_G1, IN_G2));
  }

  /** Renewals keep the entries. Neither reads of the prefix nor writes beside it disturb the hold. */
  private static void otherWrites(CacheStory story) {
    CachingClient client = story.caching(IN_G1);
    long misses = client.cache.misses();
    for (int i = 0; i < 25; i++) {
      story.within(FOR_A_LIVE_CLIENT, () -> story.put("other"));
      story.write(IN_G1, new Call.Get());
      story.read(client, IN_G1);
      story.shards.advance(200);
    }
    require(client.cache.misses() == misses, CACHES_FILL, "%d reads have missed the cache", client.cache.misses() - misses);
  }

  private static void fullStore(CacheStory story) {
    story.put(IN_G1);
    for (int bytes : List.of(8_000, 500, 0)) {
      KvReply reply = new KvReply.NotFound();
      while (!(reply instanceof KvReply.Unavailable)) {
        reply = story.world.kernel().await(story.cluster.client(DOOR).put("other" + story.newValue(), new byte[bytes]));
      }
    }
    CachingClient client = story.caching(IN_G1);
    story.within(FOR_A_LIVE_CLIENT, () -> story.write(IN_G1, new Call.Delete()));
    story.read(client, IN_G1);
  }
}
