package io.flotilla.etcd.gateway;

import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.wire.Code;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Waits until the feed has passed a change of some keys. Create it before the read whose result it shall follow. */
final class Wakeup implements Feed.Listener {
  private final Feed feed;
  private final Call call;
  private final KeySpan keys;
  private final CompletableFuture<Void> woken = new CompletableFuture<>();
  private final Consumer<Code> onEnd;
  private long quietRevision;

  /** {@code knownRevision} is one that the store has reached. */
  Wakeup(Feed feed, Call call, KeySpan keys, long knownRevision) {
    this.feed = feed;
    this.call = call;
    this.keys = keys;
    onEnd = _ -> close();
    call.onEnd(onEnd);
    feed.add(this, knownRevision);
  }

  /** Also completes when the call ends. */
  CompletionStage<Void> woken() {
    return woken;
  }

  /**
   * The feed has found no change of the keys since this object was created, and up to this revision. 0 unless the feed
   * has woken it.
   */
  long quietRevision() {
    return quietRevision;
  }

  @Override
  public KeySpan keys() {
    return keys;
  }

  @Override
  public void onChanged(long firstRevision, long lastRevision) {
    quietRevision = firstRevision - 1;
    close();
  }

  void close() {
    feed.remove(this);
    call.forget(onEnd);
    woken.complete(null);
  }
}
