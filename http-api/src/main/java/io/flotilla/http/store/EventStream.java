package io.flotilla.http.store;

import io.flotilla.http.Pieces;
import io.flotilla.kv.Topic;
import io.flotilla.kv.WatchId;
import io.flotilla.kv.watch.WatchReply;
import io.flotilla.kv.watch.Watches;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/** The server-sent events of one watcher. It asks for more only when the client has read the earlier ones. */
final class EventStream implements Pieces {
  /** Less than the time after which an idle connection is closed. */
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(15);
  private static final CompletionStage<Optional<byte[]>> END = CompletableFuture.completedFuture(Optional.empty());

  private final Watches watches;
  private final EventPages pages;
  private final WatchMetrics metrics;
  private final Topic topic;
  private final BooleanSupplier mayRead;
  /** Empty while only a part of an event is sent. */
  private Optional<WatchId> position;
  private Optional<EventPages.Encoded> page = Optional.empty();
  private int pieceIndex;
  private boolean hasBegun;
  private volatile boolean isClosed;

  EventStream(Watches watches, EventPages pages, WatchMetrics metrics, Topic topic, WatchId after, BooleanSupplier mayRead) {
    this.watches = watches;
    this.pages = pages;
    this.metrics = metrics;
    this.topic = topic;
    this.mayRead = mayRead;
    this.position = Optional.of(after);
  }

  /** Begins with the id, so that a client can resume even if it has received no change. Ends when the caller loses its permission. */
  @Override
  public CompletionStage<Optional<byte[]>> next() {
    CompletionStage<Optional<byte[]>> next = hasBegun ? nextPiece() : CompletableFuture.completedFuture(position.map(EventStream::progress));
    hasBegun = true;
    return next.thenApply(piece -> piece.filter(_ -> mayRead.getAsBoolean()));
  }

  private synchronized CompletionStage<Optional<byte[]>> nextPiece() {
    Optional<EventPages.Piece> piece = page.flatMap(encoded -> pages.piece(encoded, pieceIndex++));
    if (piece.isPresent()) {
      position = piece.get().id();
      return CompletableFuture.completedFuture(Optional.of(piece.get().bytes()));
    }
    releasePage();
    // If the page was dropped inside an event, the stream ends. The client ignores the incomplete event, and connects again.
    return position.map(after -> watches.next(topic, after, PROGRESS_INTERVAL, () -> !isClosed).thenCompose(this::onReply)).orElse(END);
  }

  /** If the history is lost, the stream ends, and the client's next request is answered 410. */
  private synchronized CompletionStage<Optional<byte[]>> onReply(WatchReply reply) {
    if (isClosed || !(reply instanceof WatchReply.Page events)) {
      return END;
    }
    if (events.events().isEmpty()) {
      position = Optional.of(events.next());
      // A node that is cut off from the leaders ends the stream. Otherwise its client would believe that nothing changes.
      return watches.current(topic, position).thenApply(now -> Optional.of(progress(events.next())).filter(_ -> now instanceof WatchReply.Page));
    }
    metrics.sent(events);
    page = Optional.of(pages.take(events));
    pieceIndex = 0;
    return nextPiece();
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    releasePage();
  }

  private void releasePage() {
    page.ifPresent(pages::release);
    page = Optional.empty();
  }

  private static byte[] progress(WatchId id) {
    return ("id: " + id.text() + "\nevent: progress\ndata: {}\n\n").getBytes(StandardCharsets.US_ASCII);
  }
}
