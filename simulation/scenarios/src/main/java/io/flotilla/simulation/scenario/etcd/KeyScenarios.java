package io.flotilla.simulation.scenario.etcd;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.etcd.gateway.Metadata;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.store.PageLimits;
import io.flotilla.etcd.store.Usage;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.KvMessages.RangeRequest;
import io.flotilla.etcd.wire.KvMessages.RangeResponse;
import io.flotilla.etcd.wire.Method;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Writes and lists. */
final class KeyScenarios {
  private KeyScenarios() {}

  /**
   * The leader dies while writes are on their way. Each must succeed once, also when all commands arrive again after a
   * restart.
   */
  static void writesThroughAnElection(World world) {
    EtcdStory story = new EtcdStory(world, EtcdStory.SMALL_PAGES, "flotilla.raft.snapshot-after-entries = 3");
    Node leader = story.leader();
    Node follower = story.follower();
    story.put(follower, "a", "a");
    leader.crashAfterSending(1 + world.random().nextInt(4));
    Stream.of("a", "b", "c").map(key -> story.kv.put(follower, key, 0, 0)).toList().forEach(story::expectSuccess);
    Node third = story.nodes().stream().filter(node -> node != leader && node != follower).findFirst().orElseThrow();
    // The log outgrows the state, so a snapshot covers the follower's batches.
    for (int deletions = 0; deletions < 12; deletions++) {
      story.expectSuccess(story.kv.delete(third, KeySpan.only(Kv.bytes("missing".repeat(100)))));
    }
    story.put(third, "a");
    story.nodes().stream().filter(Node::isUp).forEach(Node::crash);
    story.nodes().forEach(Node::start);
    story.commands().forEach(command -> story.await(story.group(story.leader()).send(command, false)));
    story.expectSuccess(story.kv.swap(follower, "a", story.model.revision(), "b"));
  }

  /**
   * A list in pages and a slow reader each see one revision, although writes and a compaction pass them. Then the sweep
   * frees the history.
   */
  static void listDuringWrites(World world) {
    EtcdStory story = new EtcdStory(world);
    Node node = story.follower();
    story.put(node, "a", "a\0", "a\0b", "b", "c", "d", "e", "f", "g", "a");
    CompletableFuture<Boolean> listed = story.kv.list(node, 2);
    story.put(node, "g", "h", "e");
    require(story.await(listed), EtcdStory.PROGRESS, "the list fails");

    RangeRequest everything = KvClient.rangeOf(KvClient.ALL, 0, 0, false);
    SimulatedCall<RangeResponse> slow = story.open(node, Method.RANGE, Metadata.NONE, RangeResponse.class,
        response -> story.kv.checkRange(everything, response, KvClient.revisionOf(response.header())));
    slow.stall();
    slow.send(everything);
    story.advance(50);
    story.expectSuccess(story.kv.delete(node, KeySpan.ofPrefix(Kv.bytes("g"))));
    story.put(node, "z");
    story.expectSuccess(story.kv.compact(node, story.model.revision()));
    story.expectError(story.kv.range(node, KvClient.rangeOf(KvClient.ALL, story.model.revision() - 1, 0, false)),
        EtcdError.COMPACTED);
    story.advance(200);
    slow.resume();
    require(story.await(slow.ended()).isEmpty(), EtcdStory.PROGRESS, "a compaction has ended a read in progress");

    story.compactAll();
    Usage usage = story.state().usage();
    require(usage.storedBytes() == usage.liveBytes(), "Swept history", "after the sweep, the store has %s", usage);
    require(story.await(story.kv.list(node, 3)), EtcdStory.PROGRESS, "the list fails");
    require(story.await(story.kv.listInTurn(1)), EtcdStory.PROGRESS, "the list fails");
  }

  /** A compaction at the revision of a large deletion frees its values, although no later revision follows. */
  static void largeDeletionAtTheFloor(World world) {
    int valueBytes = 160_000;
    EtcdStory story = new EtcdStory(world, EtcdStory.SMALL_PAGES, "", 16 << 20);
    for (int number = 0; number < 7; number++) {
      story.expectSuccess(story.kv.put(story.leader(), "k" + number, 0, valueBytes));
    }
    story.expectSuccess(story.kv.delete(story.leader(), KeySpan.ofPrefix(Kv.bytes("k"))));

    story.compactAll();

    Usage usage = story.state().usage();
    require(usage.storedBytes() < valueBytes, "Swept history", "the sweep has left %s at the floor", usage);
  }

  /** A descending range is exact with any limit, although it is larger than the gateway's memory for answers. */
  static void descendingRanges(World world) {
    EtcdStory story = new EtcdStory(world, world.random().nextBoolean() ? EtcdStory.SMALL_PAGES : PageLimits.USUAL, "");
    Node node = story.follower();
    for (int number = 10; number < 50; number++) {
      story.expectSuccess(story.kv.put(node, "k" + number, 0, 400 + world.random().nextInt(400)));
    }
    story.expectSuccess(story.kv.delete(node, KeySpan.ofPrefix(Kv.bytes("k3"))));
    for (int limit : List.of(0, 1, 2, 7, 11, 29, 30, 31)) {
      CompletableFuture<EtcdStory.Answer<RangeResponse>> range = story.kv.range(node, KvClient.descendingRangeOf(KvClient.ALL, 0, limit));
      story.expectSuccess(story.kv.put(node, "k10", 0, 500));
      story.expectSuccess(range);
    }
  }

  /** A full group refuses puts. It accepts renewals, deletions and compactions, and then has room again by itself. */
  static void fullGroup(World world) {
    EtcdStory story = new EtcdStory(world, PageLimits.USUAL, "flotilla.raft.max-state-size = 32 KiB, " + EtcdStory.IN_MEMORY);
    Node node = story.follower();
    LeaseClient leases = new LeaseClient(story);
    story.expectSuccess(leases.grant(node, 1, 60));
    for (int paddingBytes : List.of(5_000, 0)) {
      while (story.await(story.kv.put(node, "a", 0, paddingBytes)).error().isEmpty()) {
        story.advance(1);
      }
    }
    story.expectError(story.kv.put(node, "a", 0, 0), EtcdError.NO_SPACE);
    require(story.await(leases.renew(node, 1)).isPresent(), EtcdStory.PROGRESS, "a full group refuses a renewal");
    story.expectSuccess(story.kv.markCompaction(node));
    story.expectSuccess(story.kv.delete(node, KvClient.ALL));
    story.compactAll();
    story.put(node, "a");
    story.kv.checkRefusedWrites();
  }
}
