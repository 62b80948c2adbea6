package io.flotilla.http.server;

import io.flotilla.http.Watchers;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts the open connections, up to a limit, and those that wait for a response. */
final class Connections {
  /** The library does not report when it has written the end of a stream. A server that stops gives it this long. */
  private static final long FLUSH_MILLIS = 1000;

  private final int max;
  private final Watchers watchers;
  private final AtomicInteger open = new AtomicInteger();
  private final AtomicInteger served = new AtomicInteger();
  private final AtomicInteger busy = new AtomicInteger();
  private final CompletableFuture<Void> quiet = new CompletableFuture<>();
  private final AtomicInteger streams = new AtomicInteger();
  private final CompletableFuture<Void> noStreams = new CompletableFuture<>();
  private volatile boolean stopping;

  /** The connections of watchers do not count towards the limit, because they have a limit of their own. */
  Connections(int max, Watchers watchers) {
    this.max = max;
    this.watchers = watchers;
  }

  /** Counts a new connection. The caller must later call {@link #closed}. */
  void opened() {
    open.incrementAndGet();
  }

  /** A connection has sent its first request. False if it exceeds the limit. Idle connections do not count, so they cannot lock clients out. */
  boolean admit() {
    return served.incrementAndGet() - watchers.count() <= max;
  }

  /** {@code hadRequest} says whether {@link #admit} was called. */
  void closed(boolean hadRequest) {
    open.decrementAndGet();
    if (hadRequest) {
      served.decrementAndGet();
    }
  }

  int open() {
    return open.get();
  }

  /** A connection received a request. The caller must later call {@link #idle}. */
  void busy() {
    busy.incrementAndGet();
  }

  /** The response was sent, or the connection was closed. */
  void idle() {
    if (busy.decrementAndGet() == 0 && stopping) {
      quiet.complete(null);
    }
  }

  /** A connection carries a stream that ends by itself. It stays open afterwards. */
  void busyUntil(CompletionStage<Void> sent) {
    busy();
    var _ = sent.thenRun(() -> {
      if (stopping) {
        CompletableFuture.delayedExecutor(FLUSH_MILLIS, TimeUnit.MILLISECONDS).execute(this::idle);
      } else {
        idle();
      }
    });
  }

  /** A connection carries a stream of events. The caller must later call {@link #streamClosed}. */
  void streamOpened() {
    streams.incrementAndGet();
  }

  void streamClosed() {
    if (streams.decrementAndGet() == 0 && stopping) {
      noStreams.complete(null);
    }
  }

  /** Call this after {@link #stop}. Completes once the connections of all streams have closed. */
  CompletableFuture<Void> streamsClosed() {
    return streams.get() == 0 ? CompletableFuture.completedFuture(null) : noStreams.copy();
  }

  /** Whether each connection must close after its next response. */
  boolean isStopping() {
    return stopping;
  }

  /** From now on, connections close after their next response. Completes once no connection waits for a response. */
  CompletionStage<Void> stop() {
    stopping = true;
    watchers.stop();
    if (busy.get() == 0) {
      quiet.complete(null);
    }
    return quiet;
  }
}
