package io.flotilla.simulation.scenario.etcd;

import static io.flotilla.simulation.law.LawBroken.require;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.etcd.gateway.Metadata;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.Done;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.KeyValue;
import io.flotilla.etcd.wire.KvMessages.CompactionRequest;
import io.flotilla.etcd.wire.KvMessages.Compare;
import io.flotilla.etcd.wire.KvMessages.CompareResult;
import io.flotilla.etcd.wire.KvMessages.CompareTarget;
import io.flotilla.etcd.wire.KvMessages.DeleteRangeRequest;
import io.flotilla.etcd.wire.KvMessages.DeleteRangeResponse;
import io.flotilla.etcd.wire.KvMessages.PutRequest;
import io.flotilla.etcd.wire.KvMessages.PutResponse;
import io.flotilla.etcd.wire.KvMessages.RangeRequest;
import io.flotilla.etcd.wire.KvMessages.RangeResponse;
import io.flotilla.etcd.wire.KvMessages.RequestOp;
import io.flotilla.etcd.wire.KvMessages.SortOrder;
import io.flotilla.etcd.wire.KvMessages.SortTarget;
import io.flotilla.etcd.wire.KvMessages.TxnRequest;
import io.flotilla.etcd.wire.KvMessages.TxnResponse;
import io.flotilla.etcd.wire.Method;
import io.flotilla.etcd.wire.ResponseHeader;
import io.flotilla.simulation.scenario.etcd.EtcdStory.Answer;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Sends the calls of the service KV, and compares each answer with the model. */
final class KvClient {
  static final String LINEARIZABILITY = "Linearizability";
  static final String EXACT_RANGES = "Exact ranges";
  static final String TRUE_ERRORS = "True errors";
  /** From the lowest key on, without an end. */
  static final KeySpan ALL = new KeySpan(new byte[1], new byte[0]);
  private static final byte[] NONE = {};

  private final EtcdStory story;
  private final World world;
  private final ModelStore model;
  /** The values of the writes whose error has said that they were not applied. */
  private final List<String> refused = new ArrayList<>();
  private int lastValue;

  KvClient(EtcdStory story) {
    this.story = story;
    this.world = story.world;
    this.model = story.model;
  }

  static byte[] rangeEndOf(KeySpan keys) {
    return keys.isOneKey() ? NONE : keys.hasEnd() ? keys.end() : new byte[1];
  }

  static RangeRequest rangeOf(KeySpan keys, long revision, long limit, boolean isSerializable) {
    return new RangeRequest(keys.start(), rangeEndOf(keys), limit, revision, SortOrder.NONE, SortTarget.KEY,
        isSerializable, false, false, 0, 0, 0, 0);
  }

  static RangeRequest descendingRangeOf(KeySpan keys, long revision, long limit) {
    return new RangeRequest(keys.start(), rangeEndOf(keys), limit, revision, SortOrder.DESCEND, SortTarget.KEY,
        false, false, false, 0, 0, 0, 0);
  }

  static long revisionOf(Optional<ResponseHeader> header) {
    return header.orElseThrow().revision();
  }

  // Reads

  CompletableFuture<Answer<RangeResponse>> range(Node node, RangeRequest request) {
    long sentRevision = model.revision();
    long sentFloor = model.floor();
    return story.call(node, Method.RANGE, request, RangeResponse.class).whenComplete((answer, _) -> {
      answer.response().ifPresent(response -> {
        long revision = revisionOf(response.header());
        boolean isCurrent = revision >= sentRevision && (request.revision() == 0 || request.revision() >= sentFloor);
        world.check(isCurrent || request.serializable(), LINEARIZABILITY,
            "a read at %d after %d has the revision %d, with the floor %d",
            request.revision(), sentRevision, revision, sentFloor);
        checkRange(request, response, request.revision() == 0 ? revision : request.revision());
      });
      boolean mayBeCompacted = request.serializable()
          || model.floor() > (request.revision() == 0 ? sentRevision : request.revision());
      world.check(mayBeCompacted || !answer.error().equals(Optional.of(EtcdError.COMPACTED)), TRUE_ERRORS,
          "revision %d is reported as compacted, but the floor is %d", request.revision(), model.floor());
    });
  }

  void checkRange(RangeRequest request, RangeResponse response, long revision) {
    List<Kv> all = model.at(revision, KeySpan.of(request.key(), request.rangeEnd()));
    List<Kv> ordered = request.sortOrder() == SortOrder.DESCEND ? all.reversed() : all;
    List<Kv> expected = ordered.stream().limit(request.limit() == 0 ? all.size() : request.limit()).toList();
    boolean isExact = kvsOf(response.kvs()).equals(expected) && response.count() == all.size()
        && response.more() == (expected.size() < all.size());
    world.check(isExact, EXACT_RANGES, "at revision %d, a range has %s of %d, but the model has %s", revision,
        kvsOf(response.kvs()), response.count(), all);
  }

  /** Lists all keys in pages of one revision, as Kubernetes does. The result says whether it has got to the end. */
  CompletableFuture<Boolean> list(Node node, int limit) {
    return listFrom(List.of(node), ALL, 0, limit);
  }

  /** The same from the nodes in turn, as etcd's Go client reads its pages. */
  CompletableFuture<Boolean> listInTurn(int limit) {
    return listFrom(story.nodes(), ALL, 0, limit);
  }

  private CompletableFuture<Boolean> listFrom(List<Node> nodes, KeySpan keys, long revision, int limit) {
    List<Node> rotated = Stream.concat(nodes.stream().skip(1), Stream.of(nodes.getFirst())).toList();
    return range(nodes.getFirst(), rangeOf(keys, revision, limit, false)).thenCompose(answer -> answer.response().filter(RangeResponse::more)
        .map(page -> listFrom(rotated, keys.after(page.kvs().getLast().key()),
            revision == 0 ? revisionOf(page.header()) : revision, limit))
        .orElseGet(() -> completedFuture(answer.response().isPresent())));
  }

  private static List<Kv> kvsOf(List<KeyValue> kvs) {
    return kvs.stream().map(Kv::of).toList();
  }

  // Writes

  PutRequest putOf(String key, long lease, int paddingBytes) {
    return new PutRequest(Kv.bytes(key), Kv.bytes("v" + ++lastValue + ".".repeat(paddingBytes)), lease, true, false, false);
  }

  CompletableFuture<Answer<PutResponse>> put(Node node, String key, long lease, int paddingBytes) {
    return put(node, putOf(key, lease, paddingBytes));
  }

  CompletableFuture<Answer<PutResponse>> put(Node node, PutRequest put) {
    return put(node, Metadata.NONE, put);
  }

  CompletableFuture<Answer<PutResponse>> put(Node node, Metadata metadata, PutRequest put) {
    return story.call(node, Method.PUT, metadata, put, PutResponse.class).whenComplete((answer, _) -> {
      answer.response().ifPresent(response -> checkPut(put, response));
      answer.error().filter(error -> error.code() != Code.UNAVAILABLE).ifPresent(_ -> refused.add(Kv.text(put.value())));
    });
  }

  private void checkPut(PutRequest put, PutResponse response) {
    long revision = revisionOf(response.header());
    Optional<Long> written = model.revisionOf(Kv.text(put.value()));
    world.check(written.equals(Optional.of(revision)), LINEARIZABILITY,
        "a put has the revision %d, but in the model %s", revision, written);
    if (put.prevKv()) {
      checkPrevious(KeySpan.only(put.key()), revision, response.prevKv().stream().toList());
    }
  }

  private void checkPrevious(KeySpan keys, long revision, List<KeyValue> previous) {
    List<Kv> expected = model.at(revision - 1, keys);
    world.check(kvsOf(previous).equals(expected), EXACT_RANGES, "revision %d has replaced %s, but in the model %s",
        revision, kvsOf(previous), expected);
  }

  CompletableFuture<Answer<DeleteRangeResponse>> delete(Node node, KeySpan keys) {
    return story.call(node, Method.DELETE_RANGE, new DeleteRangeRequest(keys.start(), rangeEndOf(keys), true),
        DeleteRangeResponse.class)
        .whenComplete((answer, _) -> answer.response().ifPresent(response ->
            checkPrevious(keys, revisionOf(response.header()) + (response.deleted() == 0 ? 1 : 0), response.prevKvs())));
  }

  /**
   * If the first key has this revision, puts it, reads all keys, and puts the second key. Otherwise reads the first
   * key.
   */
  CompletableFuture<Answer<TxnResponse>> swap(Node node, String key, long modRevision, String secondKey) {
    PutRequest put = putOf(key, 0, 0);
    RangeRequest between = rangeOf(ALL, 0, 0, false);
    RangeRequest otherwise = rangeOf(KeySpan.only(put.key()), 0, 0, false);
    Compare compare = new Compare(CompareResult.EQUAL, CompareTarget.MOD, put.key(), 0, 0, modRevision, NONE, 0, NONE);
    TxnRequest txn = new TxnRequest(List.of(compare),
        Stream.of(put, between, putOf(secondKey, 0, 0)).map(RequestOp::of).toList(), List.of(RequestOp.of(otherwise)));
    return story.call(node, Method.TXN, txn, TxnResponse.class).whenComplete((answer, _) -> answer.response().ifPresent(response -> {
      long revision = revisionOf(response.header());
      if (response.succeeded()) {
        checkPut(put, response.responses().getFirst().responsePut().orElseThrow());
        checkBetween(response.responses().get(1).responseRange().orElseThrow(), revision, secondKey);
      } else {
        checkRange(otherwise, response.responses().getFirst().responseRange().orElseThrow(), revision);
        refused.add(Kv.text(put.value()));
      }
    }));
  }

  private void checkBetween(RangeResponse response, long revision, String laterKey) {
    List<Kv> expected = Stream.concat(model.at(revision, ALL).stream().filter(kv -> !kv.key().equals(laterKey)),
        model.at(revision - 1, KeySpan.only(Kv.bytes(laterKey))).stream()).sorted(Comparator.comparing(Kv::key)).toList();
    world.check(kvsOf(response.kvs()).equals(expected), EXACT_RANGES,
        "within revision %d, a range has %s instead of %s", revision, kvsOf(response.kvs()), expected);
  }

  /** What Kubernetes sends before its first compaction. */
  CompletableFuture<Answer<TxnResponse>> markCompaction(Node node) {
    PutRequest put = putOf("compact_rev_key", 0, 0);
    Compare isNew = new Compare(CompareResult.EQUAL, CompareTarget.VERSION, put.key(), 0, 0, 0, NONE, 0, NONE);
    RangeRequest current = rangeOf(KeySpan.only(put.key()), 0, 0, false);
    return story.call(node, Method.TXN, new TxnRequest(List.of(isNew), List.of(RequestOp.of(put)), List.of(RequestOp.of(current))),
        TxnResponse.class);
  }

  CompletableFuture<Answer<Done>> compact(Node node, long revision) {
    return story.call(node, Method.COMPACT, new CompactionRequest(revision, false), Done.class);
  }

  /** Call this at the end of a run. It throws, because no later step would report a failed check. */
  void checkRefusedWrites() {
    refused.forEach(value ->
        require(model.revisionOf(value).isEmpty(), TRUE_ERRORS, "%.12s was refused, but is written", value));
  }
}
