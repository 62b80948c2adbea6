package io.flotilla.http;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.MediaTypes;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * A response with a known number of lines, which become ready in any order. If they are ready at about the same time,
 * they are sent as one plain body, which costs much less than a stream. Otherwise they are streamed at the client's
 * pace. Unsent lines count against the memory budget. Thread-safe.
 */
public final class LineAnswer {
  /** How long the first line waits for the others. The scheduler may add one tick of 10 ms. */
  private static final Duration GATHERING = Duration.ofMillis(10);
  /** So that one client that does not read cannot take the whole budget. A single line may be larger. */
  private static final long MAX_UNSENT_BYTES = 4 << 20;
  private static final ContentType JSON_LINES =
      ContentTypes.create(MediaTypes.customBinary("application", "jsonl", true, Map.of(), false));
  private static final HttpResponse OK = HttpResponse.create();

  private record Line(byte[] text, long countedBytes) {}

  private final ActorSystem<?> system;
  private final ByteBudget.Share share;
  private final CompletableFuture<HttpResponse> response = new CompletableFuture<>();
  private final Queue<Line> ready = new ArrayDeque<>();
  private final Queue<Runnable> postponed = new ArrayDeque<>();
  private Optional<Cancellable> timer = Optional.empty();
  /** Completed when a line is added. */
  private CompletableFuture<Void> arrival = CompletableFuture.completedFuture(null);
  private int missingLines;
  /** Of the ready lines and of the chunk that is being sent. */
  private long unsentBytes;
  private List<Line> chunk = List.of();
  private boolean hasBegun;
  private boolean isClosed;

  LineAnswer(ActorSystem<?> system, ByteBudget budget, int lines) {
    this.system = system;
    this.share = budget.take(0);
    this.missingLines = lines;
  }

  /** The caller must send the response, or discard its entity. Otherwise the memory stays reserved. */
  public CompletionStage<HttpResponse> response() {
    return response;
  }

  /** Adds a short line with its line break. It is never refused, because it may report a write. */
  public void add(byte[] text) {
    Runnable next;
    synchronized (this) {
      share.overdraw(text.length);
      next = enqueue(new Line(text, text.length));
    }
    next.run();
  }

  /**
   * Adds the line of a read, if there is room for a value of this size.
   *
   * @param retry runs later if the result is false: when an earlier line has been sent, or the client has left
   * @throws RefusedException (503) if the budget has no room, although all earlier lines have been sent
   */
  public boolean offer(long valueBytes, Supplier<byte[]> text, Runnable retry) {
    Runnable next;
    synchronized (this) {
      if (isClosed) {
        return true;
      }
      long bytes = valueBytes + 128; // The other fields of the line.
      if (!reserve(bytes)) {
        postponed.add(retry);
        return false;
      }
      next = enqueue(new Line(text.get(), bytes));
    }
    next.run();
    return true;
  }

  /** Whether the response has ended, so that further lines are dropped. */
  public synchronized boolean isClosed() {
    return isClosed;
  }

  private boolean reserve(long bytes) {
    if (unsentBytes + bytes <= ReadAnswers.SMALL_BYTES) {
      share.overdraw(bytes);
      return true;
    }
    if (unsentBytes == 0) {
      share.grow(bytes);
      return true;
    }
    return unsentBytes + bytes <= MAX_UNSENT_BYTES && share.tryGrow(bytes);
  }

  /** Returns what must run after the lock is released. */
  private Runnable enqueue(Line line) {
    if (isClosed) {
      return () -> { };
    }
    ready.add(line);
    unsentBytes += line.countedBytes;
    missingLines--;
    if (hasBegun) {
      CompletableFuture<Void> awaited = arrival;
      return () -> awaited.complete(null);
    }
    if (missingLines == 0 || unsentBytes > ReadAnswers.PIECE_BYTES) {
      return this::begin;
    }
    if (timer.isEmpty()) {
      timer = Optional.of(system.scheduler().scheduleOnce(GATHERING, this::begin, system.executionContext()));
    }
    return () -> { };
  }

  private void begin() {
    HttpResponse begun;
    synchronized (this) {
      if (hasBegun) {
        return;
      }
      hasBegun = true;
      timer.ifPresent(Cancellable::cancel);
      begun = missingLines == 0 && unsentBytes <= ReadAnswers.PIECE_BYTES ? whole() : streamed();
    }
    response.complete(begun);
  }

  private HttpResponse whole() {
    share.giveBack();
    return OK.withEntity(HttpEntities.create(JSON_LINES, takeChunk()));
  }

  /** The stream takes the lines only when it runs again. So all lines that arrive until then share one chunk. */
  private HttpResponse streamed() {
    CompletableFuture<Void> sent = new CompletableFuture<>();
    Source<ByteString, NotUsed> chunks = Source.unfoldAsync(NotUsed.notUsed(), this::awaitLines)
        .mapConcat(_ -> piecesOf(takeChunk()))
        .watchTermination((notUsed, end) -> {
          end.whenComplete((_, _) -> {
            close();
            sent.complete(null);
          });
          return notUsed;
        });
    return ResponseMarks.endingAt(sent, OK.withEntity(HttpEntities.createChunked(JSON_LINES, chunks)));
  }

  /** The stream calls this when it has passed on the previous chunk. The result is empty after the last line. */
  private CompletionStage<Optional<Pair<NotUsed, NotUsed>>> awaitLines(NotUsed none) {
    releaseChunk().forEach(Runnable::run);
    synchronized (this) {
      if (ready.isEmpty() && missingLines == 0) {
        return CompletableFuture.completedFuture(Optional.empty());
      }
      arrival = ready.isEmpty() ? new CompletableFuture<>() : CompletableFuture.completedFuture(null);
      return arrival.thenApply(_ -> Optional.of(Pair.create(none, none)));
    }
  }

  /** Each line that was sent lets one postponed read run. That read gives a line, or waits for one. So none is left. */
  private synchronized List<Runnable> releaseChunk() {
    long bytes = chunk.stream().mapToLong(Line::countedBytes).sum();
    share.shrink(bytes);
    unsentBytes -= bytes;
    List<Runnable> retries = Stream.generate(postponed::poll).limit(Math.min(chunk.size(), postponed.size())).toList();
    chunk = List.of();
    return retries;
  }

  private synchronized ByteString takeChunk() {
    chunk = new ArrayList<>();
    long counted = 0;
    int length = 0;
    while (!ready.isEmpty() && (chunk.isEmpty() || counted + ready.peek().countedBytes <= ReadAnswers.PIECE_BYTES)) {
      chunk.add(ready.remove());
      counted += chunk.getLast().countedBytes;
      length += chunk.getLast().text.length;
    }
    if (chunk.size() == 1) {
      return ByteString.fromArrayUnsafe(chunk.getFirst().text);
    }
    ByteBuffer joined = ByteBuffer.allocate(length);
    chunk.forEach(line -> joined.put(line.text));
    return ByteString.fromArrayUnsafe(joined.array());
  }

  private static List<ByteString> piecesOf(ByteString bytes) {
    int size = ReadAnswers.PIECE_BYTES;
    return IntStream.range(0, Math.ceilDiv(bytes.size(), size))
        .mapToObj(piece -> bytes.slice(piece * size, (piece + 1) * size)).toList();
  }

  private void close() {
    List<Runnable> retries;
    synchronized (this) {
      isClosed = true;
      share.giveBack();
      ready.clear();
      chunk = List.of();
      retries = List.copyOf(postponed);
      postponed.clear();
    }
    retries.forEach(Runnable::run);
  }
}
