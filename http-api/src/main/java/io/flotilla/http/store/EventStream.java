package io.flotilla.http.store;

import io.flotilla.kv.Topic;
import io.flotilla.kv.WatchId;
import io.flotilla.kv.watch.WatchReply;
import io.flotilla.kv.watch.Watches;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** The server-sent events of one watcher. It asks for more only when the client has read the earlier ones. */
final class EventStream {
  /** Less than the time after which an idle connection is closed. */
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(15);
  private static final CompletionStage<Optional<ByteString>> END = CompletableFuture.completedFuture(Optional.empty());

  private final Watches watches;
  private final EventPages pages;
  private final WatchMetrics metrics;
  private final Topic topic;
  /** Empty while only a part of an event is sent. */
  private Optional<WatchId> position;
  private Optional<EventPages.Encoded> page = Optional.empty();
  private int nextPiece;
  private boolean isClosed;

  EventStream(Watches watches, EventPages pages, WatchMetrics metrics, Topic topic, WatchId after) {
    this.watches = watches;
    this.pages = pages;
    this.metrics = metrics;
    this.topic = topic;
    this.position = Optional.of(after);
  }

  /** Begins with the id, so that a client can resume even if it has received no change. */
  Source<ByteString, NotUsed> source() {
    ByteString first = progress(position.orElseThrow());
    return Source.unfoldAsync(true, isFirst -> (isFirst ? CompletableFuture.completedFuture(Optional.of(first)) : next())
        .thenApply(next -> next.map(bytes -> Pair.create(false, bytes)))).watchTermination((notUsed, end) -> {
          end.whenComplete((_, _) -> close());
          return notUsed;
        });
  }

  private synchronized CompletionStage<Optional<ByteString>> next() {
    Optional<EventPages.Piece> piece = page.flatMap(encoded -> pages.piece(encoded, nextPiece++));
    if (piece.isPresent()) {
      position = piece.get().id();
      return CompletableFuture.completedFuture(Optional.of(piece.get().bytes()));
    }
    releasePage();
    // If the page was dropped inside an event, the stream ends. The client ignores the incomplete event, and connects again.
    return position.map(after -> watches.next(topic, after, PROGRESS_INTERVAL).thenCompose(this::onReply)).orElse(END);
  }

  /** If the history is lost, the stream ends, and the client's next request is answered 410. */
  private synchronized CompletionStage<Optional<ByteString>> onReply(WatchReply reply) {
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
    nextPiece = 0;
    return next();
  }

  private synchronized void close() {
    isClosed = true;
    releasePage();
  }

  private void releasePage() {
    page.ifPresent(pages::release);
    page = Optional.empty();
  }

  private static ByteString progress(WatchId id) {
    return ByteString.fromString("id: " + id.text() + "\nevent: progress\ndata: {}\n\n");
  }
}
