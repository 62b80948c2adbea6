package io.flotilla.etcd.gateway;

import io.flotilla.etcd.store.EtcdQuery.Wanted;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.wire.WatchMessages.FilterType;
import io.flotilla.etcd.wire.WatchMessages.WatchCreateRequest;
import java.util.function.Consumer;

/** One watch of a client: what it asks for, and how far it has got in the log. */
final class Watcher implements Feed.Listener {
  final long id;
  final WatchCreateRequest request;
  final Wanted wanted;
  private final KeySpan keys;
  private final Consumer<Watcher> onBehind;

  /**
   * The first revision that the client may lack. While the watcher is not behind, the feed has moved it on without
   * changing this.
   */
  long nextRevision;
  /** The last revision that may have an event, as far as the feed has read. */
  long wokenRevision;
  /** The client may resume after this revision, so no progress below it may be reported. */
  long promisedRevision;
  boolean isDelivering;
  /** Since the last time for idle progress. */
  boolean hasHadEvents;
  boolean isEnded;

  Watcher(long id, WatchCreateRequest request, KeySpan keys, long startRevision, Consumer<Watcher> onBehind) {
    this.id = id;
    this.request = request;
    this.keys = keys;
    this.onBehind = onBehind;
    wanted = new Wanted(!request.filters().contains(FilterType.NOPUT), !request.filters().contains(FilterType.NODELETE),
        true, request.prevKv());
    nextRevision = startRevision;
    promisedRevision = startRevision - 1;
  }

  @Override
  public KeySpan keys() {
    return keys;
  }

  boolean isBehind() {
    return nextRevision <= wokenRevision;
  }

  @Override
  public void onChanged(long firstRevision, long lastRevision) {
    if (!isBehind()) {
      nextRevision = Math.max(nextRevision, firstRevision);
    }
    wokenRevision = lastRevision;
    if (isBehind() && !isEnded) {
      onBehind.accept(this);
    }
  }
}
