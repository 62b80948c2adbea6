package io.flotilla.simulation.scenario.backup;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.SavedKey;
import io.flotilla.kv.backup.Answer;
import io.flotilla.kv.backup.Backup;
import io.flotilla.kv.backup.Backups;
import io.flotilla.kv.backup.Outline;
import io.flotilla.kv.backup.Restores;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.scenario.Gate;
import io.flotilla.simulation.scenario.cluster.ShardStory;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** An empty cluster with three groups, and a backup for it. Restores use the node {@link #DOOR}, which has no replicas of them. */
final class RestoreStory {
  static final String DOOR = "n4";
  static final String LAW = "Whole or nothing";
  static final int GROUPS = 3;
  static final SavedKey.Lease LEASE = new SavedKey.Lease(7, "", Duration.ofHours(1), Duration.ofSeconds(30));
  static final Key LEASED = Key.of("05{lease}");
  private static final Instant TIME = Instant.parse("2030-01-01T00:00:00Z");
  private static final int KEYS = 24;
  private static final int PAGE_KEYS = 5;
  private static final long REVISION = 1_000;

  final World world;
  final ClusterSimulation cluster;
  final ShardStory shards;
  final List<SavedKey> keys = new ArrayList<>();
  final Gate gate;
  final Restores restores;
  /** All requests of restores so far. */
  final List<GroupRequest> sent = new ArrayList<>();
  private final Outline outline;

  RestoreStory(World world) {
    this.world = world;
    cluster = ClusterSimulation.of(world, 3, 1, GROUPS).config(BackupStory.CONFIG);
    world.nodes().forEach(Node::start);
    shards = new ShardStory(world, cluster, DOOR, 1, 6);
    await(client().execute(new KvRequest.Delete(Key.of("first"), KvRequest.Condition.ALWAYS)));
    // A new cluster raises its level only while all nodes answer, so that must come before any fault.
    cluster.expectDone(ShardStory.LIMIT, cluster.upgrades(DOOR)::finish);
    for (int i = 0; i < KEYS; i++) {
      keys.add(new SavedKey(Key.of("%03d".formatted(2 * i)), new byte[i], 1 + i, 100 + i, 50 + i, Optional.empty()));
    }
    keys.add(new SavedKey(LEASED, new byte[1], 1, REVISION, REVISION, Optional.of(LEASE)));
    Outline.Builder parts = new Outline.Builder();
    keys.forEach(parts::add);
    outline = parts.build("the backup", TIME, REVISION);
    gate = new Gate(cluster.groups(DOOR));
    restores = cluster.restores(DOOR, request -> {
      sent.add(request);
      return gate.send(request);
    });
  }

  /** Repeats the step as the command line does. */
  <T> Answer<T> untilAnswered(Supplier<CompletionStage<Answer<T>>> step) {
    long untilNanos = world.nowNanos() + ShardStory.LIMIT.toNanos();
    Answer<T> answer = await(step.get());
    while (answer instanceof Answer.Unavailable && world.nowNanos() < untilNanos) {
      shards.advance(200);
      answer = await(step.get());
    }
    return answer;
  }

  Answer<Restores.Begun> begin(Restores through) {
    return untilAnswered(() -> through.begin(outline, TIME.plusNanos(world.nowNanos())));
  }

  /** Begins or continues the restore, and loads the keys before this position. Returns its id. */
  long load(Restores through, int end) {
    Restores.Begun begun = Pages.valueOf(begin(through));
    for (int from = (int) begun.loadedKeys(); from < end; from += PAGE_KEYS) {
      List<SavedKey> page = keys.subList(from, Math.min(end, from + PAGE_KEYS));
      Pages.valueOf(untilAnswered(() -> through.load(begun.id(), page)));
    }
    return begun.id();
  }

  long complete(Restores through) {
    long id = load(through, keys.size());
    return Pages.valueOf(untilAnswered(() -> through.finish(id, keys.size())));
  }

  /** A client sees no key, or all of them. Returns whether the cluster has answered. */
  boolean checkReads() {
    KvReply first = await(client().get(keys.getFirst().key().toString()));
    KvReply last = await(client().get(keys.get(KEYS - 1).key().toString()));
    require(!(first instanceof KvReply.Found && last instanceof KvReply.NotFound), LAW, "a client sees only a part of the keys");
    return !(first instanceof KvReply.Unavailable);
  }

  /** Compares a new backup with the restored one. */
  void expectAllKeys() {
    Backups backups = cluster.backups(DOOR, cluster.groups(DOOR));
    Backup backup = Pages.valueOf(untilAnswered(() -> backups.begin(BackupStory.OWNER)));
    List<SavedKey> restored = Pages.valueOf(Pages.readAll(world.kernel(), backup, () -> { }));
    require(describe(restored).equals(describe(keys)), LAW, "the cluster has %s", describe(restored));
  }

  /** Leaves out the leased key, which expires. */
  private static List<String> describe(List<SavedKey> saved) {
    return saved.stream().filter(key -> key.lease().isEmpty()).map(key ->
        "%s %d %d %d %d".formatted(key.key(), key.value().length, key.version(), key.revision(), key.createdRevision())).toList();
  }

  void repeat(Class<? extends KvCommand> commands) {
    await(Asks.gather(List.copyOf(sent).stream().filter(Gate.commands(commands)).map(cluster.groups(DOOR)::send)));
  }

  /** For the command that an operator repeats after the first one has died. */
  Restores ungated() {
    return cluster.restores(DOOR, cluster.groups(DOOR));
  }

  KvClient client() {
    return cluster.client(DOOR);
  }

  <T> T await(CompletionStage<T> result) {
    return world.kernel().await(result);
  }
}
