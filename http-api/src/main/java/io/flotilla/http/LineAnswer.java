package io.flotilla.http;

import io.flotilla.port.budget.Share;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;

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
  private static final int CHUNK_BYTES = 64 * 1024;
  private static final String JSON_LINES = "application/jsonl";

  private record Line(byte[] text, long countedBytes) {}

  private final ActorSystem<?> system;
  private final Share share;
  private final CompletableFuture<Response> response = new CompletableFuture<>();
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

  LineAnswer(ActorSystem<?> system, Share share, int lines) {
    this.system = system;
    this.share = share;
    this.missingLines = lines;
  }

  /** The caller must send the response, or close its content. Otherwise postponed reads never end. */
  public CompletionStage<Response> response() {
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
    if (unsentBytes + bytes <= CallMemory.SMALL_BYTES) {
      share.overdraw(bytes);
      return true;
    }
    if (unsentBytes == 0) {
      CallMemory.throwUnless(share.tryGrow(bytes), bytes);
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
    if (missingLines == 0 || unsentBytes > CHUNK_BYTES) {
      return this::begin;
    }
    if (timer.isEmpty()) {
      timer = Optional.of(system.scheduler().scheduleOnce(GATHERING, this::begin, system.executionContext()));
    }
    return () -> { };
  }

  private void begin() {
    Response begun;
    synchronized (this) {
      if (hasBegun) {
        return;
      }
      hasBegun = true;
      timer.ifPresent(Cancellable::cancel);
      begun = missingLines == 0 && unsentBytes <= CHUNK_BYTES ? whole() : streamed();
    }
    response.complete(begun);
  }

  private Response whole() {
    return Response.of(JSON_LINES, takeChunk());
  }

  private Response streamed() {
    return Response.of(new Content.Streamed(JSON_LINES, new Pieces() {
      @Override
      public CompletionStage<Optional<byte[]>> next() {
        releaseChunk().forEach(Runnable::run);
        return nextChunk();
      }

      @Override
      public void close() {
        dropLines();
      }
    }, true));
  }

  /** An arrival only makes the connection's thread ask again. So all lines that arrive until then share one chunk. */
  private synchronized CompletionStage<Optional<byte[]>> nextChunk() {
    if (!ready.isEmpty()) {
      return CompletableFuture.completedFuture(Optional.of(takeChunk()));
    }
    if (missingLines == 0) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    arrival = new CompletableFuture<>();
    return arrival.thenApply(_ -> Optional.of(new byte[0]));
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

  private synchronized byte[] takeChunk() {
    chunk = new ArrayList<>();
    long counted = 0;
    int length = 0;
    while (!ready.isEmpty() && (chunk.isEmpty() || counted + ready.peek().countedBytes <= CHUNK_BYTES)) {
      chunk.add(ready.remove());
      counted += chunk.getLast().countedBytes;
      length += chunk.getLast().text.length;
    }
    if (chunk.size() == 1) {
      return chunk.getFirst().text;
    }
    ByteBuffer joined = ByteBuffer.allocate(length);
    chunk.forEach(line -> joined.put(line.text));
    return joined.array();
  }

  private void dropLines() {
    List<Runnable> retries;
    synchronized (this) {
      isClosed = true;
      ready.clear();
      chunk = List.of();
      retries = List.copyOf(postponed);
      postponed.clear();
    }
    retries.forEach(Runnable::run);
  }
}
