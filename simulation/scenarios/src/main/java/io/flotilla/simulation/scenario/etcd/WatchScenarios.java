package io.flotilla.simulation.scenario.etcd;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.etcd.gateway.Gateway;
import io.flotilla.etcd.gateway.Metadata;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.Method;
import io.flotilla.etcd.wire.WatchMessages;
import io.flotilla.etcd.wire.WatchMessages.WatchCreateRequest;
import io.flotilla.etcd.wire.WatchMessages.WatchRequest;
import io.flotilla.etcd.wire.WatchMessages.WatchResponse;
import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The races in which etcd and its imitators have lost events, or have reported progress too early or never. */
final class WatchScenarios {
  private static final KeySpan A = KeySpan.only(Kv.bytes("a"));
  private static final KeySpan B = KeySpan.only(Kv.bytes("b"));
  private static final int LARGE_BYTES = 6_000;
  private static final int MAX_COMPACTED_IDS = 128;

  private WatchScenarios() {}

  /**
   * Clients that stop at the same event share it. Clients that stop at different ones fill the gateway's memory. Another
   * one gets all its events meanwhile, and they get theirs later.
   */
  static void slowWatchers(World world) {
    EtcdStory story = new EtcdStory(world);
    Node node = story.follower();
    List<WatchClient> all = Stream.generate(() -> new WatchClient(story, node, false)).limit(5).toList();
    all.forEach(client -> client.watch(KvClient.ALL, 0, false));
    all.forEach(WatchClient::expectAllEvents);
    all.stream().skip(1).forEach(client -> client.call().stall());
    story.expectSuccess(story.kv.put(story.leader(), "shared", 0, LARGE_BYTES));
    all.getFirst().expectAllEvents();
    story.advance(3_000);
    require(all.stream().allMatch(client -> client.errors().isEmpty()), EtcdStory.PROGRESS,
        "a stream has ended, although the memory has room for its one event");
    all.forEach(client -> client.call().resume());
    all.forEach(WatchClient::expectAllEvents);

    for (int number = 1; number < all.size(); number++) {
      all.get(number).call().stall();
      story.expectSuccess(story.kv.put(story.leader(), "key" + number, 0, LARGE_BYTES));
      all.getFirst().expectAllEvents();
    }
    story.put(story.leader(), "x", "y");
    all.getFirst().expectAllEvents();
    require(all.getFirst().errors().isEmpty(), EtcdStory.PROGRESS, "the stream of a client that reads has ended");
    all.forEach(client -> client.call().resume());
    all.forEach(WatchClient::expectAllEvents);
    all.forEach(WatchClient::close);
    story.expect(() -> story.gateway(node).status().equals(new Gateway.Status(0, 0)),
        "the gateway keeps a watcher or an answer");
  }

  /**
   * Progress waits for a watcher that catches up and for one that starts in the future, and it comes even while writes
   * never pause. It includes the writes that the node has answered.
   */
  static void progressRequests(World world) {
    EtcdStory story = new EtcdStory(world);
    Node node = story.follower();
    story.put(node, "a", "b", "a", "a", "b", "a", "a", "a", "b");
    WatchClient client = new WatchClient(story, node, false);
    client.watch(A, 1, false);
    client.expectProgress();

    long answered = client.progressRevision();
    client.watch(B, story.model.revision() + 3, false);
    client.requestProgress();
    story.advance(5_500); // Idle progress is due too.
    story.put(node, "c", "c");
    story.expect(() -> client.progressRevision() > answered, "a request for progress that has had to wait gets no answer");

    WatchClient behind = new WatchClient(story, node, false);
    behind.call().stall();
    behind.watch(KvClient.ALL, 1, false);
    story.advance(5_500);
    behind.call().resume();
    for (int round = 0; round < 5; round++) {
      List<? extends CompletionStage<?>> writes =
          Stream.of("a", "b", "a").map(key -> story.kv.put(story.leader(), key, 0, 0)).toList();
      client.expectProgress();
      writes.forEach(story::await);
    }
    client.expectAllEvents();
    behind.expectAllEvents();

    // The feed needs many pages for one batch of writes, so it lags behind their answers.
    Stream.generate(() -> story.kv.put(node, "c", 0, 0)).limit(250).toList().forEach(story::expectSuccess);
    client.expectProgressAtOnce(story.model.revision());
  }

  /**
   * A watcher at the floor gets the deletion at that revision, with the value that it has removed. One below the floor
   * is told so, and its cancellation is answered. A negative start is below any floor.
   */
  static void watchAtTheFloor(World world) {
    EtcdStory story = new EtcdStory(world);
    Node node = story.follower();
    story.put(node, "a", "b", "a");
    WatchClient client = new WatchClient(story, node, false);
    story.expect(client.watch(A, -1, false)::isCompacted, "a watcher with a negative start does not end");
    story.expectSuccess(story.kv.delete(node, A));
    long floor = story.model.revision();
    story.compactAll();
    story.put(node, "a");
    WatchClient.Watched atFloor = client.watch(KvClient.ALL, floor, false);
    WatchClient.Watched below = client.watch(KvClient.ALL, floor - 1, false);
    client.expectAllEvents();
    require(below.isCompacted() && !atFloor.isCompacted(), KvClient.TRUE_ERRORS,
        "the floor %d divides the watchers wrongly", floor);
    expectOnlyTheLastCompactedIdsToStay(story, node);
  }

  /** A client leaves one compacted watcher too many. Then only the oldest id can be chosen again. */
  private static void expectOnlyTheLastCompactedIdsToStay(EtcdStory story, Node node) {
    List<WatchResponse> responses = new ArrayList<>();
    SimulatedCall<WatchResponse> call = story.open(node, Method.WATCH, Metadata.NONE, WatchResponse.class, responses::add);
    long[] ids = LongStream.concat(LongStream.rangeClosed(1, MAX_COMPACTED_IDS + 1), LongStream.of(2, 1)).toArray();
    for (long id : ids) {
      WatchCreateRequest compacted = new WatchCreateRequest(A.start(), A.end(), 1, false, List.of(), false, id, false);
      call.send(new WatchRequest(Optional.of(compacted), Optional.empty(), Optional.empty()));
    }
    story.expect(() -> responses.stream().filter(WatchResponse::created).count() == ids.length, "a creation gets no answer");
    List<Long> last = responses.stream().filter(WatchResponse::created).skip(ids.length - 2).map(WatchResponse::watchId).toList();
    require(last.equals(List.of(WatchMessages.NO_WATCHER, 1L)), KvClient.TRUE_ERRORS, "the ids 2 and 1 are reused as %s", last);
  }

  /**
   * A revision and a single event are larger than a page. A revision is divided only into fragments, and only on
   * request.
   */
  static void largeRevisions(World world) {
    EtcdStory story = new EtcdStory(world);
    Node node = story.follower();
    WatchClient client = new WatchClient(story, node, false);
    client.watch(KvClient.ALL, 0, false);
    client.watch(KvClient.ALL, 0, true);
    client.watch(KeySpan.only(Kv.bytes("h")), 0, true);
    client.expectAllEvents();
    for (String key : List.of("a", "a", "b", "c", "d", "e", "f", "g", "h")) {
      story.expectSuccess(story.kv.put(node, key, 0, 50 + world.random().nextInt(300)));
    }
    story.put(node, "0");
    long beforeDeletion = story.model.revision();
    story.expectSuccess(story.kv.delete(node, KvClient.ALL));
    story.put(node, "h");
    client.watch(KvClient.ALL, beforeDeletion, false);
    client.watch(KvClient.ALL, 1, false);
    client.expectAllEvents();
  }

  /** A follower gets entries late, but replies at once. Its clients must not notice that its replica is behind. */
  static void laggingNode(World world) {
    EtcdStory story = new EtcdStory(world);
    story.advance(3_000); // A router avoids a replica that has refused a query during its start.
    Node leader = story.leader();
    Node node = story.follower();
    story.put(node, "a", "a", "a");
    world.network().setConditions(leader, node, new LinkConditions(Delay.millis(80, 80), Delay.millis(1, 1), 0, 0, 0, 0));

    story.put(leader, "a");
    long latest = story.model.revision();
    WatchClient client = new WatchClient(story, node, false);
    LongStream.of(0, latest - 1, latest).forEach(start -> client.watch(A, start, false));
    LongStream.of(0, latest - 1, latest).mapToObj(revision -> story.kv.range(node, KvClient.rangeOf(A, revision, 0, false)))
        .toList().forEach(story::expectSuccess);
    client.expectAllEvents();

    story.expectSuccess(story.kv.swap(node, "a", latest, "b"));
    story.put(leader, "a");
    story.expectSuccess(story.kv.compact(node, 1)); // Its header has a revision that the feed lacks.
    client.expectProgressAtOnce(story.model.revision());
    story.expectSuccess(story.kv.compact(node, latest));
    WatchClient.Watched below = client.watch(A, latest - 1, false);
    client.expectAllEvents();
    require(below.isCompacted(), KvClient.TRUE_ERRORS, "a watch starts below a compaction that its node has answered");
  }

  /**
   * A node loses the others, which write and compact. Its watchers learn that they are late, and never get a wrong
   * answer.
   */
  static void cutOffNode(World world) {
    EtcdStory story = new EtcdStory(world);
    Node node = story.leader();
    Node other = story.follower();
    WatchClient patient = new WatchClient(story, node, false);
    WatchClient strict = new WatchClient(story, node, true);
    WatchClient.Watched missed = patient.watch(A, 0, false);
    strict.watch(A, 0, false);
    Stream.of(patient, strict).forEach(WatchClient::expectAllEvents);
    world.network().disconnect(node);
    story.put(other, "a", "a", "b");
    WatchClient late = new WatchClient(story, node, false);
    late.watch(B, 0, false);
    strict.expectAllEvents();
    require(strict.errors().equals(List.of(EtcdError.NO_LEADER)), EtcdStory.PROGRESS, "a stream ends with %s",
        strict.errors());
    story.compactAll();
    world.network().reconnect(node);
    story.expect(missed::isCompacted, "a watcher is not told that its events are gone");
    late.expectAllEvents();
  }
}
