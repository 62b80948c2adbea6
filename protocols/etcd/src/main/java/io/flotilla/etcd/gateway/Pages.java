package io.flotilla.etcd.gateway;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.cluster.throttle.Demand;
import io.flotilla.etcd.store.Change;
import io.flotilla.etcd.store.Entry;
import io.flotilla.etcd.store.EtcdQuery;
import io.flotilla.etcd.store.EtcdQuery.AtPosition;
import io.flotilla.etcd.store.EtcdQuery.AtRevision;
import io.flotilla.etcd.store.EtcdQuery.EncodedScan;
import io.flotilla.etcd.store.EtcdQuery.ReadChanges;
import io.flotilla.etcd.store.EtcdQuery.Scan;
import io.flotilla.etcd.store.EtcdReply;
import io.flotilla.etcd.store.EtcdReply.Changes;
import io.flotilla.etcd.store.EtcdReply.Encoded;
import io.flotilla.etcd.store.EtcdReply.KeyPage;
import io.flotilla.etcd.store.EtcdReply.LeasePage;
import io.flotilla.etcd.store.EtcdReply.Scanned;
import io.flotilla.etcd.store.EtcdReply.State;
import io.flotilla.etcd.store.EtcdReply.Swept;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.store.Position;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Reads pages for calls, within the memory for answers. */
final class Pages {
  private static final Duration SWEEP_POLL = Duration.ofMillis(50);

  private final EtcdGroup group;
  private final Leadership leadership;
  private final SerializableReads serializable;
  private final Self self;
  private final Pacer pacer;
  private final CallThrottle throttle;
  /** Watchers with the same question share its query. */
  private final Map<ByteBuffer, List<CompletableFuture<EtcdReply>>> shared = new HashMap<>();

  Pages(EtcdGroup group, Leadership leadership, Self self, Pacer pacer, CallThrottle throttle) {
    this.group = group;
    this.leadership = leadership;
    this.serializable = new SerializableReads(group, leadership, self);
    this.self = self;
    this.pacer = pacer;
    this.throttle = throttle;
  }

  /** A linearizable query with a small reply. */
  CompletionStage<EtcdReply> ask(EtcdQuery query) {
    return ask(query, Kind.QUERY);
  }

  CompletionStage<EtcdReply> ask(EtcdQuery query, Kind kind) {
    return self.adopt(group.ask(query, kind));
  }

  CompletionStage<State> state(Kind kind) {
    return self.adopt(group.state(kind));
  }

  /** A query that needs no majority: see {@link SerializableReads}. */
  CompletionStage<EtcdReply> askSerializably(EtcdQuery query) {
    return serializable.ask(query);
  }

  CompletionStage<State> serializableState() {
    return askSerializably(new EtcdQuery.GetState()).thenApply(State.class::cast);
  }

  /** The state once the sweep has reached this floor. */
  CompletionStage<State> awaitSweep(Call call, long floor) {
    call.requireOpen();
    return state(Kind.QUERY).thenCompose(state -> state.sweptBelow() >= floor
        ? completedFuture(state)
        : self.after(SWEEP_POLL).thenCompose(_ -> awaitSweep(call, floor)));
  }

  /** With {@code maybeStale}, the scan is serializable. */
  CompletionStage<Scanned> scan(Call call, Scan scan, boolean maybeStale) {
    return withinMemory(call, () -> askForPage(call, scan, scan, maybeStale)).thenApply(Scanned.class::cast);
  }

  /** The same for a page that the caller drops at once. It needs no room, so calls that hold a page never wait for each other. */
  CompletionStage<Scanned> survey(Call call, Scan scan, boolean maybeStale) {
    call.requireOpen();
    return askForPage(call, scan, scan, maybeStale).thenApply(Scanned.class::cast);
  }

  /** Like {@link #scan}. A page that is only measured needs no room. */
  CompletionStage<Encoded> encoded(Call call, EncodedScan query, boolean maybeStale) {
    return withinMemory(call, () -> askForPage(call, query, query.scan(), maybeStale)).thenApply(Encoded.class::cast);
  }

  /** A page at a position is the same at each replica that has reached it. So it needs no round, and depends on no clock. */
  private CompletionStage<EtcdReply> askForPage(Call call, EtcdQuery query, Scan scan, boolean maybeStale) {
    return throttle.read(call, scan.keys().isOneKey() ? Demand.Kind.READ : Demand.Kind.SCAN, Pages::sizeOf,
        () -> maybeStale ? askSerializably(query) : ask(query, scan.moment() instanceof AtRevision ? Kind.QUERY : Kind.UNCONFIRMED_QUERY));
  }

  /** The current version of one key, with its value. */
  CompletionStage<Scanned> get(Call call, byte[] key) {
    return scan(call, Scan.of(KeySpan.only(key), new AtRevision(0)), false);
  }

  /** A page of leases, or of a lease's keys. */
  CompletionStage<EtcdReply> list(Call call, EtcdQuery query) {
    return withinMemory(call, () -> ask(query));
  }

  /** The reply is {@link Changes} or {@link Swept}. */
  CompletionStage<EtcdReply> changes(Call call, ReadChanges query) {
    return withinMemory(call, () -> askTogether(query));
  }

  /** A key before a change, with its value. */
  CompletionStage<Scanned> previous(Call call, Entry changed) {
    Scan scan = Scan.of(KeySpan.only(changed.key()), new AtPosition(Position.startOf(changed.modRevision())));
    return withinMemory(call, () -> ask(scan, kindForWatchers())).thenApply(Scanned.class::cast);
  }

  /** Without a leader, watchers get the history that a replica has. */
  private Kind kindForWatchers() {
    return leadership.isLost() ? Kind.STALE_QUERY : Kind.UNCONFIRMED_QUERY;
  }

  /** The state from which a new watcher starts. The local replica decides only if it has the start revision. */
  CompletionStage<State> stateForWatcher(long startRevision) {
    if (startRevision <= 0) {
      return latestState();
    }
    return stateOrStale(Kind.UNCONFIRMED_QUERY).thenCompose(local ->
        local.floor() <= startRevision && startRevision <= local.revision() ? completedFuture(local) : latestState());
  }

  /** It is linearizable, unless the node has lost the leader. */
  CompletionStage<State> latestState() {
    return stateOrStale(Kind.QUERY);
  }

  private CompletionStage<State> stateOrStale(Kind kind) {
    if (leadership.isLost()) {
      return state(Kind.STALE_QUERY);
    }
    return state(kind).exceptionallyCompose(failure -> leadership.isLost() ? state(Kind.STALE_QUERY) : failedFuture(failure));
  }

  /** Waits for the next page of the log. Without a leader, it first takes what a replica already has. */
  CompletionStage<EtcdReply> awaitChanges(ReadChanges query) {
    if (!leadership.isLost()) {
      return ask(query, Kind.LONG_UNCONFIRMED_QUERY);
    }
    return state(Kind.STALE_QUERY).thenCompose(state ->
        ask(query, query.from().revision() <= state.revision() ? Kind.STALE_QUERY : Kind.LONG_UNCONFIRMED_QUERY));
  }

  /** Each watcher encodes and sends the page, so many watchers get it one after another. */
  private CompletionStage<EtcdReply> askTogether(ReadChanges query) {
    ByteBuffer question = ByteBuffer.wrap(EtcdQuery.CODEC.encode(query));
    if (!shared.containsKey(question)) {
      var _ = ask(query, kindForWatchers()).whenComplete((reply, failure) -> handOut(shared.remove(question), reply, failure));
    }
    CompletableFuture<EtcdReply> page = new CompletableFuture<>();
    shared.computeIfAbsent(question, _ -> new ArrayList<>()).add(page);
    return page;
  }

  private void handOut(List<CompletableFuture<EtcdReply>> waiting, EtcdReply reply, Throwable failure) {
    self.ignoreErrors(failure == null
        ? pacer.forEach(waiting, sizeOf(reply), page -> page.complete(reply))
        : pacer.forEach(waiting, 0, page -> page.completeExceptionally(failure)));
  }

  /**
   * A large page that finds no room is dropped, and is read again when there is room. So slow clients never delay a small
   * answer.
   */
  private CompletionStage<EtcdReply> withinMemory(Call call, Supplier<CompletionStage<EtcdReply>> query) {
    Supplier<CompletionStage<EtcdReply>> read = () -> {
      call.requireOpen();
      return query.get();
    };
    return read.get().thenCompose(page -> {
      long bytes = sizeOf(page);
      return bytes <= Call.SMALL_BYTES || call.memory.hasRoomFor(bytes) ? completedFuture(page) : call.withRoom(bytes, read);
    });
  }

  private static long sizeOf(EtcdReply page) {
    return switch (page) {
      case Scanned scanned -> SortedRange.sizeOf(scanned.entries());
      case Encoded encoded -> encoded.bytes().length;
      case Changes changes -> sizeOf(changes.changes());
      case KeyPage(var keys) -> keys.stream().mapToLong(key -> key.length).sum();
      case LeasePage leases -> (long) Long.BYTES * leases.leases().size();
      default -> 0;
    };
  }

  private static long sizeOf(List<Change> changes) {
    long bytes = 0;
    for (Change change : changes) {
      bytes += change.entry().heldBytes() + (change.previous().isPresent() ? change.previous().get().heldBytes() : 0);
    }
    return bytes;
  }
}
