package io.flotilla.http.server;

import io.flotilla.http.ConnectionBudget;
import io.flotilla.http.Watchers;
import io.flotilla.net.ConnectionLimit;
import io.flotilla.port.Link;
import io.flotilla.port.TcpServer;
import io.flotilla.port.budget.Holdings;
import io.flotilla.traffic.Tenant;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts the open connections, up to a limit, and the requests in progress. Thread-safe. */
final class Connections {
  /** A server that stops waits only this long for its streams, because a watcher that does not read never takes the end of its stream. */
  private static final Duration STREAM_END_LIMIT = Duration.ofSeconds(1);

  private final Watchers watchers;
  private final Holdings holdings = new Holdings(ConnectionBudget.MAX_CONNECTIONS);
  private final ConnectionLimit probes =
      new ConnectionLimit("probes at a full HTTP port", () -> TcpServer.SPARE_CONNECTIONS, System::nanoTime);
  private final AtomicInteger open = new AtomicInteger();
  private final AtomicInteger busy = new AtomicInteger();
  private volatile CompletableFuture<Void> quiet = new CompletableFuture<>();
  private final AtomicInteger streams = new AtomicInteger();
  private final CompletableFuture<Void> noStreams = new CompletableFuture<>();
  private volatile boolean stopping;
  private volatile boolean awaitsStreams;

  Connections(Watchers watchers) {
    this.watchers = watchers;
  }

  /** Counts a new connection. The caller must later call {@link #closed}. */
  void opened() {
    open.incrementAndGet();
  }

  /** A connection has sent its first request. False if it exceeds the limit. Idle connections do not count, so they cannot lock clients out. */
  boolean admit() {
    return watchers.places().admit();
  }

  Holdings holdings() {
    return holdings;
  }

  /** Admits a connection in the place of another user's, if its own user has less than a fair part. */
  boolean maybeDisplaceFor(Tenant tenant) {
    boolean hasPlace = holdings.maybeDisplaceFor(tenant, 1);
    if (hasPlace) {
      watchers.places().admitAsSuccessor();
    }
    return hasPlace;
  }

  /** A probe beyond the limit may displace the oldest such probe. Otherwise unread metrics could fill the memory. */
  void admitProbe(Link link) {
    ConnectionLimit.Place place = probes.admit(link.peer(), link::closeSoon);
    var _ = link.closed().thenRun(place::release);
  }

  /** An admitted connection takes no more requests. */
  void dismiss() {
    watchers.places().dismiss();
  }

  void closed() {
    open.decrementAndGet();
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

  /** The response to a request is a stream that may last for hours. The caller must later call {@link #streamClosed} instead of {@link #idle}. */
  void streamOpened() {
    streams.incrementAndGet();
    idle();
  }

  void streamClosed() {
    if (streams.decrementAndGet() == 0 && awaitsStreams) {
      noStreams.complete(null);
    }
  }

  /** Whether each connection must close after its next response. */
  boolean isStopping() {
    return stopping;
  }

  /** From now on, connections close after their next response. Completes once all responses are sent, and the streams have had their time. */
  CompletionStage<Void> stop() {
    stopping = true;
    watchers.stop();
    // While the streams end, idle connections may begin further requests.
    return awaitQuiet().thenCompose(_ -> awaitStreams()).thenCompose(_ -> awaitQuiet());
  }

  private synchronized CompletionStage<Void> awaitQuiet() {
    if (quiet.isDone()) {
      quiet = new CompletableFuture<>();
    }
    return busy.get() == 0 ? CompletableFuture.completedFuture(null) : quiet;
  }

  private CompletionStage<Void> awaitStreams() {
    awaitsStreams = true;
    if (streams.get() == 0) {
      noStreams.complete(null);
    }
    return noStreams.completeOnTimeout(null, STREAM_END_LIMIT.toNanos(), TimeUnit.NANOSECONDS);
  }
}
