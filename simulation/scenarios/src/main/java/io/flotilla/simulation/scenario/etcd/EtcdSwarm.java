package io.flotilla.simulation.scenario.etcd;

import io.flotilla.etcd.gateway.Gateway;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.store.PageLimits;
import io.flotilla.simulation.Faults;
import io.flotilla.simulation.scenario.cluster.ShardSwarm;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/**
 * Clients send random calls about a few keys, and watch them. Meanwhile nodes fail, clocks drift, clients stall, the
 * history is compacted, and old commands arrive again. Afterwards each watcher must get its events, and nothing may be
 * left over.
 */
final class EtcdSwarm {
  private static final Duration CHAOS = Duration.ofSeconds(4);
  private static final List<String> KEYS = List.of("a", "a\0", "a/x", "a/y", "b", "c");
  private static final List<KeySpan> SPANS = List.of(KvClient.ALL, KeySpan.only(Kv.bytes("a")), KeySpan.only(Kv.bytes("b")),
      KeySpan.ofPrefix(Kv.bytes("a")), KeySpan.ofPrefix(Kv.bytes("a/")));
  private static final int CLIENTS = 3;
  private static final double DRIFT = 0.0045;

  private final World world;
  private final RandomGenerator random;
  private final EtcdStory story;
  private final LeaseClient leases;
  private final List<WatchClient> streams = new ArrayList<>();
  private final List<CompletableFuture<?>> calls = new ArrayList<>();
  private long lastLease;
  private boolean isEnding;

  EtcdSwarm(World world) {
    this.world = world;
    random = world.newRandom();
    String config = "flotilla.raft { snapshot-after-entries = %d, retain-log-size = %d, log-cache-size = %<d }"
        .formatted(10 + random.nextInt(100), random.nextInt(2) * 100_000);
    story = new EtcdStory(world, random.nextInt(4) > 0 ? EtcdStory.SMALL_PAGES : PageLimits.USUAL, config);
    leases = new LeaseClient(story);
  }

  void play() {
    world.nodes().forEach(node -> node.runClockAt(1 + DRIFT * (random.nextInt(3) - 1)));
    world.network().setConditions(Faults.swarm(random.nextLong()).links());
    int longestPauseMillis = 100 + random.nextInt(400);
    for (int i = 0; i < CLIENTS; i++) {
      streams.add(new WatchClient(story, anyNode(), random.nextBoolean()));
      streams.getLast().watch(anyOf(SPANS), 0, random.nextBoolean());
      work(longestPauseMillis);
    }
    int nodeFaultsIn10 = random.nextInt(4);
    for (long untilNanos = world.nowNanos() + CHAOS.toNanos(); world.nowNanos() < untilNanos;) {
      story.advance(random.nextInt(300));
      if (random.nextInt(10) < nodeFaultsIn10) {
        ShardSwarm.fail(anyNode(), random);
      } else {
        disturb(anyOf(streams));
      }
    }
    end();
  }

  private void end() {
    isEnding = true;
    world.network().setConditions(LinkConditions.RELIABLE);
    world.advance(ShardSwarm.LONGEST_FAULT);
    streams.forEach(stream -> stream.call().resume());
    story.expect(() -> calls.stream().allMatch(CompletableFuture::isDone), "a call does not end");
    calls.forEach(CompletableFuture::join);
    leases.expectAllToEnd(EtcdStory.LIMIT);
    streams.forEach(WatchClient::expectAllEvents);
    streams.forEach(WatchClient::close);
    story.kv.checkRefusedWrites();
    story.expect(() -> story.nodes().stream()
        .allMatch(node -> story.gateway(node).status().equals(new Gateway.Status(0, 0))),
        "a gateway keeps a watcher or an answer of a call that has ended");
  }

  /** Sends a burst of calls, and plans the next one. Bursts of several clients at the same moment make their calls race. */
  private void work(int longestPauseMillis) {
    if (!isEnding) {
      for (int burst = 1 + random.nextInt(3); burst > 0; burst--) {
        calls.add(random.nextInt(4) == 0 ? anyCallAboutLeases(anyNode()) : anyCallAboutKeys(anyNode()));
      }
      world.after(Duration.ofMillis(50L * (1 + random.nextInt(longestPauseMillis / 50))), () -> work(longestPauseMillis));
    }
  }

  private CompletableFuture<?> anyCallAboutKeys(Node node) {
    KvClient kv = story.kv;
    return switch (random.nextInt(13)) {
      case 0, 1, 2, 3 -> kv.put(node, anyOf(KEYS), 0, random.nextInt(4) == 0 ? 200 : 0);
      case 4 -> kv.delete(node, anyOf(SPANS));
      case 5, 6 -> kv.swap(node, "a",
          story.model.now().stream().filter(each -> each.key().equals("a")).mapToLong(Kv::modRevision).sum(), "b");
      case 7 -> kv.list(node, 1 + random.nextInt(3));
      case 8 -> kv.compact(node, recentRevision());
      case 9 -> kv.range(node, KvClient.descendingRangeOf(anyOf(SPANS), random.nextBoolean() ? 0 : recentRevision(), random.nextInt(6)));
      default -> kv.range(node, KvClient.rangeOf(anyOf(SPANS), random.nextBoolean() ? 0 : recentRevision(),
          random.nextInt(3), random.nextInt(4) == 0));
    };
  }

  private CompletableFuture<?> anyCallAboutLeases(Node node) {
    long lease = Math.max(1, lastLease - random.nextInt(3));
    return switch (random.nextInt(8)) {
      case 0, 1 -> leases.grant(node, ++lastLease, LeaseClient.TTL_SECONDS);
      case 2, 3 -> leases.renew(node, lease);
      case 4, 5 -> story.kv.put(node, anyOf(KEYS), lease, 0);
      case 6 -> leases.lock(node, lease).ended();
      default -> leases.revoke(node, lease);
    };
  }

  private void disturb(WatchClient stream) {
    switch (random.nextInt(10)) {
      case 0, 1 -> stream.watch(anyOf(SPANS), random.nextBoolean() ? 0 : recentRevision() + random.nextInt(4),
          random.nextBoolean());
      case 2, 3, 4 -> stream.requestProgress();
      case 5 -> stream.cancelOldest();
      case 6 -> stream.call().cancel();
      case 7 -> {
        stream.call().stall();
        world.after(Duration.ofMillis(random.nextInt(2_000)), stream.call()::resume);
      }
      default -> {
        Node node = anyNode();
        if (node.isUp()) {
          var _ = story.group(node).send(anyOf(story.commands()), false);
        }
      }
    }
  }

  private long recentRevision() {
    return Math.max(1, story.model.revision() - random.nextInt(8));
  }

  private Node anyNode() {
    return anyOf(story.nodes());
  }

  private <T> T anyOf(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
