package io.flotilla.simulation.scenario.etcd;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.store.Usage;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.simulation.scenario.QuotaCalls;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;

/** A user fills a quota with the versions of one key, while another one writes on. One compare-and-set fits into the margin. */
final class QuotaScenario {
  private static final String SCOPE = "etcd://a/";
  private static final String KEY = "a/x";
  private static final int VERSIONS = 5;

  private QuotaScenario() {}

  static void play(World world) {
    world.quotas().turnOn();
    world.recordLimits().mix();
    EtcdStory story = new EtcdStory(world);
    Node node = story.follower();
    QuotaCalls quotas = new QuotaCalls(world, story.cluster, node.id());
    long versionBytes = (long) KEY.length() + "v1".length();
    story.put(node, KEY, KEY);
    quotas.limitBytes(SCOPE, VERSIONS * versionBytes);
    quotas.awaitCount(SCOPE);
    story.put(node, KEY, KEY, KEY);
    quotas.expectUse(SCOPE, VERSIONS * versionBytes, 1);

    story.expectError(story.kv.put(node, KEY, 0, 0), EtcdError.NO_SPACE);
    story.expectError(story.kv.swap(node, "b", 0, KEY), EtcdError.NO_SPACE);
    long updated = story.model.revision();
    story.expectSuccess(story.kv.swap(node, KEY, updated, "b"));
    quotas.expectUse(SCOPE, (VERSIONS + 1) * versionBytes, 1);
    story.expectError(story.kv.swap(node, KEY, story.model.revision(), "b"), EtcdError.NO_SPACE);
    require(!story.expectSuccess(story.kv.swap(node, KEY, updated, "b")).succeeded(), QuotaCalls.LAW, "a retry has been applied");
    story.put(node, "b");
    story.expectSuccess(story.kv.delete(node, KeySpan.only(Kv.bytes(KEY))));
    quotas.expectUse(SCOPE, (VERSIONS + 1) * versionBytes, 0);

    story.expectSuccess(story.kv.compact(node, story.model.revision()));
    quotas.expectUse(SCOPE, 0, 0);
    story.put(node, KEY);
    story.kv.checkRefusedWrites();
  }

  /** The versions that the floor has replaced leave the quota at the compaction, and not again when they are swept. */
  static void watchAtTheFloor(World world) {
    world.quotas().turnOn();
    EtcdStory story = new EtcdStory(world);
    Node node = story.follower();
    QuotaCalls quotas = new QuotaCalls(world, story.cluster, node.id());
    quotas.limitBytes(SCOPE, 1_000);
    quotas.awaitCount(SCOPE);
    story.put(node, KEY, "b");
    story.expectSuccess(story.kv.delete(node, KvClient.ALL));
    story.compactAll();
    quotas.expectUse(SCOPE, 0, 0);

    WatchClient client = new WatchClient(story, node, false);
    client.watch(KvClient.ALL, story.model.revision(), false);
    client.expectAllEvents();

    story.put(node, "b");
    story.compactAll();
    quotas.expectUse(SCOPE, 0, 0);
    Usage usage = story.state().usage();
    require(usage.storedBytes() == "b".length() + "v3".length(), "Swept history", "the sweep has left %s", usage);
  }
}
