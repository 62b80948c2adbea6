package io.flotilla.etcd.gateway;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.client.ClientTime;
import io.flotilla.etcd.gateway.GatewayMessage.AdvanceWatchers;
import io.flotilla.etcd.store.EtcdReply.State;
import io.flotilla.etcd.store.EtcdReply.Swept;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.EtcdException;
import io.flotilla.etcd.wire.WatchMessages;
import io.flotilla.etcd.wire.WatchMessages.WatchCreateRequest;
import io.flotilla.etcd.wire.WatchMessages.WatchRequest;
import io.flotilla.etcd.wire.WatchMessages.WatchResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * The watchers of one call. Its requests are answered in their order, because the Go client matches the responses by
 * position.
 */
final class WatchStream {
  private static final int MAX_DELIVERIES = 32;
  private static final Duration IDLE_INTERVAL = Duration.ofSeconds(5);
  private static final long NO_TARGET = -1;
  /** One answer serves all open requests for progress, but a request that came during that answer needs a newer one. */
  private static final int MAX_PROGRESS_REQUESTS = 2;
  /** Some clients never cancel a compacted watcher. Without a limit, their streams would grow forever. */
  private static final int MAX_COMPACTED_IDS = 128;
  private static final EtcdError EMPTY_RANGE = new EtcdError(Code.UNKNOWN, "mvcc: watcher range is empty");
  private static final EtcdError DUPLICATE_ID =
      new EtcdError(Code.UNKNOWN, "mvcc: duplicate watch ID provided on the WatchStream");

  private final GatewayContext context;
  private final Feed feed;
  private final Call call;
  private final WatcherCount.OfStream count;
  private final Runnable advance = this::advance;
  private final SequencedMap<Long, Watcher> watchers = new LinkedHashMap<>();
  private final Set<Watcher> behind = new LinkedHashSet<>();
  /** As in etcd, a compacted watcher keeps its id until the client cancels it. */
  private final SequencedSet<Long> compactedIds = new LinkedHashSet<>();
  /** For each open request for progress, the lowest revision that its answer may have. */
  private final Deque<Long> progressRequests = new ArrayDeque<>(MAX_PROGRESS_REQUESTS);
  private CompletionStage<Void> requests = completedFuture(null);
  private long nextId;
  private int deliveries;
  /**
   * The revision that the next answer to a progress request will have. No watcher passes it meanwhile, so all of them
   * can reach it.
   */
  private long progressTarget = NO_TARGET;
  private long idleNanos;

  WatchStream(GatewayContext context, Call call, WatcherCount count) {
    this.context = context;
    this.feed = context.feed;
    this.call = call;
    this.count = count.newStream(call.tenant, () -> endWith(watchers.lastEntry().getValue(), WatcherCount.TOO_MANY));
    idleNanos = context.self.nanos();
    call.onEnd(_ -> {
      List.copyOf(watchers.values()).forEach(this::remove);
      feed.forget(advance);
    });
  }

  // Requests

  /** The result completes when the request has been answered. */
  CompletionStage<Void> onRequest(WatchRequest request) {
    if (request.createRequest().isPresent()) {
      // A watch "from now" must have every write that is acknowledged after it, and none from before its request.
      CompletionStage<State> state = context.pages.stateForWatcher(request.createRequest().get().startRevision());
      requests = requests.thenCompose(_ -> state).thenAccept(now -> create(request.createRequest().get(), now));
    } else if (request.cancelRequest().isPresent()) {
      requests = requests.thenRun(() -> cancel(request.cancelRequest().get().watchId()));
    } else if (request.progressRequest().isPresent()) {
      requests = requests.thenRun(this::requestProgress);
    }
    return requests.thenCompose(_ -> call.inTurn(() -> completedFuture(null)));
  }

  private void create(WatchCreateRequest request, State now) {
    call.requireOpen();
    KeySpan keys = KeySpan.of(request.key().length == 0 ? new byte[1] : request.key(), request.rangeEnd());
    try {
      context.rightsOf(call).requireRead(keys);
      EMPTY_RANGE.unless(!keys.isEmpty());
      DUPLICATE_ID.unless(request.watchId() == 0 || !isInUse(request.watchId()));
      count.add(keys);
    } catch (EtcdException refused) {
      EtcdError error = context.access.onFailed(call, refused.error());
      call.sink.onWatcherRefused(error);
      send(WatchResponse.ofRefusal(context.header(now.revision()), reasonOf(error)));
      return;
    }
    long start = request.startRevision() == 0 ? now.revision() + 1 : request.startRevision();
    Watcher watcher = new Watcher(request.watchId() == 0 ? unusedId() : request.watchId(), request, keys, start,
        this::onBehind);
    watchers.put(watcher.id, watcher);
    send(WatchResponse.ofCreation(context.header(now.revision()), watcher.id));
    long firstRevision = Math.max(1, now.floor()); // The floor is -1 before the first compaction.
    if (start < firstRevision) {
      endAsCompacted(watcher, firstRevision);
    } else {
      feed.add(watcher, now.revision());
      watcher.onChanged(start, feed.begunRevision());
    }
    advance();
  }

  /** The Go client recognises an expired token by this form, and logs in again. */
  private static String reasonOf(EtcdError error) {
    return error.code() == Code.UNKNOWN
        ? error.message()
        : "rpc error: code = %s desc = %s".formatted(error.code().goName(), error.message());
  }

  private boolean isInUse(long id) {
    return watchers.containsKey(id) || compactedIds.contains(id);
  }

  private long unusedId() {
    while (isInUse(nextId)) {
      nextId++;
    }
    return nextId++;
  }

  /** As in etcd, an unknown id gets no answer. */
  private void cancel(long id) {
    if (isInUse(id)) {
      Optional.ofNullable(watchers.get(id)).ifPresent(this::remove);
      compactedIds.remove(id);
      send(WatchResponse.ofEnd(context.header(context.reportedRevision()), id, ""));
      advance();
    }
  }

  private void endAsCompacted(Watcher watcher, long floor) {
    remove(watcher);
    compactedIds.add(watcher.id);
    if (compactedIds.size() > MAX_COMPACTED_IDS) {
      compactedIds.removeFirst();
    }
    send(WatchResponse.ofCompaction(context.header(0), watcher.id, floor));
  }

  private void remove(Watcher watcher) {
    watcher.isEnded = true;
    watchers.remove(watcher.id);
    behind.remove(watcher);
    feed.remove(watcher);
    count.remove(watcher.keys());
  }

  private void send(WatchResponse response) {
    var _ = call.send(Body.of(response));
  }

  // Events

  /** The feed wakes one watcher after another. Progress must not be reported before it has woken them all. */
  private void onBehind(Watcher watcher) {
    behind.add(watcher);
    feed.afterNextPage(advance);
  }

  void advance() {
    maybeAnswerProgressRequest();
    long horizon = progressTarget == NO_TARGET ? feed.revision() : progressTarget;
    behind.stream().filter(watcher -> !watcher.isDelivering && watcher.nextRevision <= horizon)
        .limit(MAX_DELIVERIES - deliveries).toList()
        .forEach(watcher -> deliver(watcher, Math.min(horizon, watcher.wokenRevision)));
    if (!behind.isEmpty() || !progressRequests.isEmpty()) {
      feed.afterNextPage(advance);
    }
  }

  private void deliver(Watcher watcher, long lastRevision) {
    if (watcher.isEnded || watcher.isDelivering || !isStillPermitted(watcher)) {
      return;
    }
    watcher.isDelivering = true;
    deliveries++;
    var _ = new Delivery(context, call, watcher).run(lastRevision).exceptionallyCompose(failure -> {
      EtcdError _ = context.self.errorOf(failure);
      return context.self.after(ClientTime.RETRY_PAUSE).thenApply(_ -> Optional.empty());
    }).thenAccept(swept -> onDelivered(watcher, swept));
  }

  private void onDelivered(Watcher watcher, Optional<Swept> swept) {
    watcher.isDelivering = false;
    deliveries--;
    behind.remove(watcher);
    if (!watcher.isEnded && swept.isPresent()) {
      endAsCompacted(watcher, swept.get().floor());
    } else if (!watcher.isEnded && watcher.isBehind()) {
      behind.add(watcher);
    }
    advance();
  }

  private boolean isStillPermitted(Watcher watcher) {
    try {
      context.rightsOf(call).requireRead(watcher.keys());
      return true;
    } catch (EtcdException refused) {
      endWith(watcher, refused.error());
      return false;
    }
  }

  private void endWith(Watcher watcher, EtcdError error) {
    remove(watcher);
    call.sink.onWatcherRefused(error);
    send(WatchResponse.ofEnd(context.header(feed.revision()), watcher.id, reasonOf(error)));
    context.self.tell(new AdvanceWatchers(this));
  }

  // Progress

  /** The feed may lag. As in etcd, the answer must still include each write and read that this node has answered. */
  private void requestProgress() {
    if (progressRequests.size() == MAX_PROGRESS_REQUESTS) {
      progressRequests.removeLast();
    }
    progressRequests.add(context.reportedRevision());
    advance();
  }

  /**
   * A request stays open until every watcher has had its events up to one revision, and none has had later ones or
   * starts later.
   */
  private void maybeAnswerProgressRequest() {
    while (!progressRequests.isEmpty() && !watchers.isEmpty()) {
      long promised = watchers.values().stream().mapToLong(watcher -> watcher.promisedRevision)
          .reduce(progressRequests.getFirst(), Math::max);
      if (progressTarget < promised) {
        progressTarget = promised <= feed.revision() ? feed.revision() : NO_TARGET;
      }
      if (progressTarget == NO_TARGET || behind.stream().anyMatch(watcher -> watcher.nextRevision <= progressTarget)) {
        return;
      }
      sendProgress(WatchMessages.NO_WATCHER, progressTarget);
      progressTarget = NO_TARGET;
      progressRequests.removeFirst();
    }
    progressRequests.clear();
    progressTarget = NO_TARGET;
  }

  /** A client that does not read gets no idle progress, so it cannot pile up. */
  void onTick(long nowNanos) {
    if (nowNanos - idleNanos < IDLE_INTERVAL.toNanos()) {
      return;
    }
    idleNanos = nowNanos;
    boolean isReading = call.heldBytes() == 0;
    context.self.ignoreErrors(
        context.pacer.forEach(List.copyOf(watchers.values()), 0, watcher -> checkIdle(watcher, isReading)));
  }

  private void checkIdle(Watcher watcher, boolean isReading) {
    boolean isIdle = !watcher.hasHadEvents && !watcher.isBehind() && watcher.promisedRevision <= feed.revision();
    watcher.hasHadEvents = false;
    if (!watcher.isEnded && isStillPermitted(watcher) && watcher.request.progressNotify() && isIdle && isReading) {
      watcher.promisedRevision = feed.revision();
      sendProgress(watcher.id, feed.revision());
    }
  }

  private void sendProgress(long id, long revision) {
    send(WatchResponse.ofEvents(context.header(revision), id, List.of(), false));
  }
}
