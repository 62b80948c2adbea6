package io.flotilla.simulation.scenario.etcd;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.etcd.gateway.Health;
import io.flotilla.etcd.gateway.Metadata;
import io.flotilla.etcd.gateway.Replicas;
import io.flotilla.etcd.snapshot.SnapshotReader;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.store.Saved;
import io.flotilla.etcd.wire.ClusterMessages.MoveLeaderRequest;
import io.flotilla.etcd.wire.ClusterMessages.SnapshotRequest;
import io.flotilla.etcd.wire.ClusterMessages.SnapshotResponse;
import io.flotilla.etcd.wire.Done;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.KeyValue;
import io.flotilla.etcd.wire.KvMessages.RangeRequest;
import io.flotilla.etcd.wire.KvMessages.RangeResponse;
import io.flotilla.etcd.wire.KvMessages.RequestOp;
import io.flotilla.etcd.wire.KvMessages.TxnRequest;
import io.flotilla.etcd.wire.KvMessages.TxnResponse;
import io.flotilla.etcd.wire.Method;
import io.flotilla.simulation.law.LawBroken;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** What operators do with etcd's tools: snapshots, probes and the transfer of the leadership. */
final class OperatorScenarios {
  private static final String EXACT_SNAPSHOTS = "Exact snapshots";
  private static final String LAST_NODE = "The last node answers";
  /** With less, a stalled client would already lose its call for the memory that it holds. */
  private static final int AMPLE_ANSWER_BYTES = 4 << 20;
  private static final Duration AT_ONCE = Duration.ofMillis(500);

  private OperatorScenarios() {}

  /** One call for a snapshot, with the bytes that it has received. */
  private static final class Download {
    private final ByteArrayOutputStream file = new ByteArrayOutputStream();
    private final EtcdStory story;
    private final SimulatedCall<SnapshotResponse> call;
    private final long sentRevision;

    Download(EtcdStory story, Node node) {
      this.story = story;
      sentRevision = story.model.revision();
      call = story.open(node, Method.SNAPSHOT, Metadata.NONE, SnapshotResponse.class, piece -> file.writeBytes(piece.blob()));
      call.send(new SnapshotRequest());
    }

    /** It must have the keys of one revision, which is not older than its request. */
    void expectExactFile() {
      Optional<EtcdError> error = story.await(call.ended());
      require(error.isEmpty(), EtcdStory.PROGRESS, "a snapshot fails with %s", error);
      try (SnapshotReader reader = SnapshotReader.open(MemorySegment.ofArray(file.toByteArray()), EtcdStory.SPOOL, _ -> { })) {
        List<Kv> saved = keysOf(reader);
        List<Kv> expected = story.model.at(reader.revision(), KvClient.ALL);
        require(reader.revision() >= sentRevision && saved.equals(expected), EXACT_SNAPSHOTS,
            "a snapshot after revision %d has %s at revision %d, but the model has %s", sentRevision, saved, reader.revision(), expected);
      } catch (IOException bad) {
        throw new LawBroken(EXACT_SNAPSHOTS, bad.toString());
      }
    }

    private static List<Kv> keysOf(SnapshotReader reader) throws IOException {
      List<Kv> keys = new ArrayList<>();
      for (Optional<Saved> next = reader.next(); next.isPresent(); next = reader.next()) {
        if (next.get() instanceof Saved.SavedEntry(byte[] key, byte[] value, long created, long modified, long version, long lease)) {
          keys.add(Kv.of(new KeyValue(key, created, modified, version, value, lease)));
        }
      }
      return keys;
    }
  }

  /**
   * A snapshot has one revision, although clients write and the leader dies. A second one at the same node is refused,
   * until the first has ended or its client has stalled for a minute.
   */
  static void snapshotsDuringWrites(World world) {
    EtcdStory story = new EtcdStory(world, EtcdStory.SMALL_PAGES, "", AMPLE_ANSWER_BYTES);
    Node node = story.follower();
    Node leader = story.leader();
    story.put(node, "g", "a", "f", "b", "e", "c", "d", "h", "i", "j", "k", "a");
    story.expectSuccess(story.kv.delete(node, KeySpan.only(Kv.bytes("c"))));
    downloadDuringDeletions(story, node);
    Download first = new Download(story, node);
    leader.crashAfterSending(1 + world.random().nextInt(12));
    story.put(node, "k", "a", "z");
    first.expectExactFile();

    Download stalled = new Download(story, node);
    stalled.call.stall();
    story.advance(5_000);
    require(story.await(new Download(story, node).call.ended()).isPresent(), EXACT_SNAPSHOTS, "a node sends two snapshots at once");
    story.compactAll();
    story.advance(61_000);
    require(stalled.call.ended().isDone(), EtcdStory.PROGRESS, "a stalled client keeps the node's only snapshot");
    new Download(story, node).expectExactFile();
  }

  /** A later put would raise the file's revision, and so hide that it was read too late. A deletion does not. */
  private static void downloadDuringDeletions(EtcdStory story, Node node) {
    String[] keys = {"y", "x", "w", "v", "u", "t", "s", "r"};
    story.put(node, keys);
    Download download = new Download(story, node);
    for (String key : keys) {
      story.expectSuccess(story.kv.delete(story.leader(), KeySpan.only(Kv.bytes(key))));
    }
    download.expectExactFile();
  }

  /** Two of three nodes die. The last one answers at once what needs no majority, and refuses at once what asks for a leader. */
  static void lastNode(World world) {
    EtcdStory story = new EtcdStory(world);
    Node node = world.random().nextBoolean() ? story.leader() : story.follower();
    story.put(node, "a", "b", "a");
    story.advance(1_000);
    List<Node> others = story.nodes().stream().filter(other -> other != node).toList();
    others.forEach(Node::crash);
    story.expect(story.gateway(node)::hasLostLeader, "the last node does not notice that it has no leader");

    Health health = story.gateway(node).health();
    require(atOnce(world, health.checkLiveness()).isEmpty(), LAST_NODE, "the probe of liveness fails");
    require(atOnce(world, health.checkLinearizableRead()).isPresent(), LAST_NODE, "the probe of readiness passes");
    RangeRequest all = KvClient.rangeOf(KvClient.ALL, 0, 0, true);
    Metadata strict = new Metadata("", Optional.empty(), Optional.empty(), true, Optional.empty());
    Optional<EtcdError> error = atOnce(world, story.call(node, Method.RANGE, strict, all, RangeResponse.class)).error();
    require(error.equals(Optional.of(EtcdError.NO_LEADER)), LAST_NODE, "a call that requires a leader ends with %s", error);
    TxnRequest txn = new TxnRequest(List.of(), List.of(RequestOp.of(all)), List.of());
    TxnResponse read = atOnce(world, story.call(node, Method.TXN, txn, TxnResponse.class)).response().orElseThrow();
    story.kv.checkRange(all, read.responses().getFirst().responseRange().orElseThrow(), story.model.revision());
    WatchClient watcher = new WatchClient(story, node, false);
    watcher.watch(KvClient.ALL, 1, false);
    require(world.kernel().until(watcher::hasAllEvents, AT_ONCE), LAST_NODE, "a new watcher does not get the history");
    new Download(story, node).expectExactFile();

    others.forEach(Node::start);
    story.put(story.leader(), "c");
    watcher.expectAllEvents();
    require(watcher.errors().isEmpty(), EtcdStory.PROGRESS, "the stream has ended with %s", watcher.errors());
    story.expect(() -> !story.gateway(node).hasLostLeader(), "the node does not notice the new leader");
  }

  private static <T> T atOnce(World world, CompletionStage<T> result) {
    require(world.kernel().until(result.toCompletableFuture()::isDone, AT_ONCE), LAST_NODE, "a call waits for a leader");
    return result.toCompletableFuture().join();
  }

  /** Any node moves the leadership, and its headers then have the new term. */
  static void movedLeader(World world) {
    EtcdStory story = new EtcdStory(world);
    Node target = story.follower();
    Node asked = story.nodes().get(world.random().nextInt(story.nodes().size()));
    story.advance(1_000);
    long term = story.expectSuccess(story.kv.put(asked, "a", 0, 0)).header().orElseThrow().raftTerm();
    story.expectError(story.call(asked, Method.MOVE_LEADER, new MoveLeaderRequest(7), Done.class), EtcdError.BAD_TRANSFEREE);
    story.expectSuccess(story.call(asked, Method.MOVE_LEADER, new MoveLeaderRequest(Replicas.memberIdOf(target.id())), Done.class));
    require(story.leader() == target, EtcdStory.PROGRESS, "%s leads instead of %s", story.leader().id(), target.id());
    story.advance(1_500);
    for (Node node : story.nodes()) {
      long next = story.expectSuccess(story.kv.put(node, "a", 0, 0)).header().orElseThrow().raftTerm();
      require(next == term + 1, "True terms", "%s reports the term %d after an election in term %d", node.id(), next, term);
    }
  }
}
