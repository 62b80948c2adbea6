package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvResult;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.cluster.ShardStory.Stage;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.Node;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** The course's scenarios of a store with ten shards and three groups. Groups join and leave while clients use the keys. */
public final class ShardScenarios {
  private static final int CLIENTS = 10;
  private static final int VALUE_BYTES = 1000;
  private static final int NEVER = 1_000_000;
  private static final Duration LIMIT = Duration.ofSeconds(20);

  private ShardScenarios() {}

  public static List<Scenario> all() {
    return List.of(
        reliable("SK1", "StaticShards", 2, NEVER, ShardScenarios::staticShards),
        reliable("SK2", "Rejection", 0, NEVER, ShardScenarios::rejection),
        reliable("SK3", "JoinLeave", 1, NEVER, ShardScenarios::joinLeave),
        ShardStory.of("SK4", "Snapshot", new Stage(3, 3, 10, 3, LinkConditions.RELIABLE, 20), ShardScenarios::snapshot),
        reliable("SK5", "MissChange", 3, 20, ShardScenarios::missChange),
        reliable("SK6", "Concurrent1", 3, 20, ShardScenarios::concurrent1),
        reliable("SK7", "Concurrent2", 3, NEVER, ShardScenarios::concurrent2),
        reliable("SK8", "Concurrent3", 3, 50, ShardScenarios::concurrent3),
        unreliable("SK9", "Unreliable1", 0, ShardScenarios::unreliable1),
        unreliable("SK10", "Unreliable2", 0, story -> {
          story.appendUntilEnd(CLIENTS, 20);
          changeGroups(story);
        }),
        unreliable("SK11", "Unreliable3", 0, story -> {
          story.useKeysUntilEnd(CLIENTS, 20);
          changeGroups(story);
        }),
        ShardStory.of("SK12", "Challenge1Delete", new Stage(3, 3, 10, 3, LinkConditions.RELIABLE, 1), ShardScenarios::deletion),
        unreliable("SK13", "Challenge2Unaffected", 1, ShardScenarios::unaffected),
        unreliable("SK14", "Challenge2Partial", 3, ShardScenarios::partial));
  }

  private static Scenario reliable(String id, String title, int stoppable, int snapshotAfter, Consumer<ShardStory> play) {
    return ShardStory.of(id, title, new Stage(3, stoppable, 10, 1, LinkConditions.RELIABLE, snapshotAfter), play);
  }

  private static Scenario unreliable(String id, String title, int stoppable, Consumer<ShardStory> play) {
    return ShardStory.of(id, title, new Stage(3, stoppable, 10, 1, LinkConditions.UNRELIABLE, 20), play);
  }

  private static void staticShards(ShardStory story) {
    story.use("g1", "g2");
    story.putAll(0);
    story.expectOthersServe("g2");
    story.readAll();
  }

  /** A client that does not know the shards asks the wrong group. It must not be told that the key is absent. */
  private static void rejection(ShardStory story) {
    story.use("g1", "g2");
    story.putAll(0);
    for (String key : story.keys()) {
      KvResult result = story.ask("g1", new KvRequest.Get(Key.of(key), KvRequest.Consistency.LINEARIZABLE));
      boolean isThere = story.groupOf(key).equals("g1");
      require(isThere ? result instanceof KvReply.Found : result.equals(new KvResult.Elsewhere("g2")), "Contract", "%s: %s", key, result);
    }
  }

  private static void joinLeave(ShardStory story) {
    story.putAll(0);
    story.use("g1", "g2");
    story.readAndAppend();
    story.use("g2");
    story.readAndAppend();
    story.stop("g1");
    require(story.answeredSoon(story.keys()) == story.keys().size(), "Contract", "g1 has left, but is still needed");
  }

  private static void snapshot(ShardStory story) {
    story.putAll(0);
    story.use("g2", "g3");
    story.readAndAppend();
    story.use("g1", "g3");
    story.readAndAppend();
    story.restart("g1", "g2", "g3");
    story.readAll();
  }

  /** In each group, one node and later another one miss some moves. */
  private static void missChange(ShardStory story) {
    story.putAll(0);
    story.use("g1", "g2");
    List<Node> first = story.oneOfEach(0, "g1", "g2", "g3");
    first.forEach(Node::crash);
    story.use("g3");
    story.readAndAppend();
    story.use("g2", "g3");
    story.readAndAppend();
    first.forEach(Node::start);
    story.readAndAppend();
    story.advance(2000);
    List<Node> second = story.oneOfEach(1, "g1", "g2", "g3");
    second.forEach(Node::crash);
    story.use("g1", "g2");
    story.readAndAppend();
    second.forEach(Node::start);
    story.readAll();
  }

  private static void concurrent1(ShardStory story) {
    story.appendUntilEnd(CLIENTS, 20);
    story.advance(150);
    story.want("g1", "g2");
    story.advance(500);
    story.want("g1", "g2", "g3");
    story.advance(500);
    story.want("g2", "g3");
    for (String group : List.of("g1", "g2", "g3")) {
      story.stop(group);
      story.advance(100);
    }
    story.want("g2");
    story.advance(100);
    story.start("g1", "g2", "g3");
    story.advance(100);
    story.want("g1");
    story.advance(500);
    story.use("g1", "g2");
    story.advance(1000);
  }

  private static void concurrent2(ShardStory story) {
    story.use("g1", "g2", "g3");
    story.appendUntilEnd(CLIENTS, 100);
    story.want("g2");
    story.advance(3000);
    story.want("g1", "g3");
    story.advance(3000);
    story.want("g2");
    story.advance(3000);
    story.stop("g2", "g3");
    story.advance(1000);
    story.start("g2", "g3");
    story.use("g2");
  }

  private static void concurrent3(ShardStory story) {
    story.appendUntilEnd(CLIENTS, 20);
    for (int round = 0; round < 6; round++) {
      story.want("g1", "g2", "g3");
      story.advance(story.world().random().nextInt(900));
      story.restart("g1", "g2", "g3");
      story.advance(story.world().random().nextInt(900));
      story.want("g1");
      story.advance(story.world().random().nextInt(900));
    }
    story.use("g1");
  }

  private static void unreliable1(ShardStory story) {
    story.putAll(0);
    story.want("g2", "g3");
    for (int i = 0; i < 10; i++) {
      story.readAndAppend();
    }
    story.want("g1", "g3");
    for (int i = 0; i < 10; i++) {
      story.readAll();
    }
  }

  private static void changeGroups(ShardStory story) {
    story.advance(150);
    story.want("g1", "g2");
    story.advance(500);
    story.want("g1", "g2", "g3");
    story.advance(500);
    story.want("g2", "g3");
    story.advance(500);
    story.want("g3");
    story.advance(500);
    story.use("g1", "g2", "g3");
    story.advance(2000);
  }

  /** A group must delete the records that it has handed over. Otherwise the disks would fill with former shards. */
  private static void deletion(ShardStory story) {
    story.putAll(VALUE_BYTES);
    for (int round = 0; round < 2; round++) {
      story.use("g2", "g3");
      story.readAll();
      story.use("g1");
      story.readAll();
    }
    story.use("g1", "g2", "g3");
    long bytes = story.snapshotBytes(VALUE_BYTES, "g1", "g2", "g3");
    require(bytes <= 117_000, "Space", "the snapshots of 30 values of %d bytes have %d bytes", VALUE_BYTES, bytes);
  }

  /** A group that is down cannot hand over its shards. This must not disturb the keys of others. */
  private static void unaffected(ShardStory story) {
    story.putAll(0);
    story.use("g1", "g2");
    List<String> keys = story.keys().stream().filter(key -> story.groupOf(key).equals("g2")).toList();
    story.stop("g1");
    story.want("g2");
    story.advance(1000);
    require(story.answeredWithin(LIMIT, keys) == keys.size(), "Contract", "keys of g2 wait for g1");
    story.start("g1");
  }

  /** The shards of one group cannot move, because it is down. The shards of another group must move nevertheless. */
  private static void partial(ShardStory story) {
    story.use("g1", "g2", "g3");
    story.putAll(0);
    List<String> keys = story.keys().stream().filter(key -> story.groupOf(key).equals("g3")).toList();
    story.stop("g1");
    story.want("g2");
    story.expect(() -> keys.stream().allMatch(key -> story.groupOf(key).equals("g2")), LIMIT, "shards of g3 wait for g1");
    story.stop("g3");
    require(story.answeredWithin(LIMIT, keys) == keys.size(), "Contract", "g2 does not serve the keys that it took over");
    story.start("g1", "g3");
  }
}
