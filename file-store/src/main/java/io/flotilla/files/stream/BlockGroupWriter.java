package io.flotilla.files.stream;

import io.flotilla.files.namespace.Piece;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.platform.Threads;
import io.flotilla.files.stream.OpenChunk.Write;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Turns the block groups of one request into pieces. It keeps each block group in memory until it is confirmed. If a member fails, the confirmed
 * block groups stay where they are, and the others go to a new chunk. One thread uses it.
 */
final class BlockGroupWriter implements Pins.Owner {
  private static final int MAX_UNCONFIRMED_GROUPS = 32;
  private static final int QUICK_RETRIES = 3;
  private static final Duration RETRY_PAUSE = Duration.ofMillis(250);

  private record Growing(OpenChunk chunk, Piece piece) {}

  private final Streams streams;
  private final Threads threads;
  private final Duration limit;
  private final boolean isLong;
  private final List<Write> unconfirmed = new ArrayList<>();
  private final List<Piece> finished = Collections.synchronizedList(new ArrayList<>());
  private Optional<Growing> growing = Optional.empty();
  private Optional<OpenChunk> borrowed = Optional.empty();

  BlockGroupWriter(Streams streams, boolean isLong) {
    this.streams = streams;
    this.threads = streams.node.threads();
    this.limit = streams.node.settings().requestTimeout();
    this.isLong = isLong;
    if (isLong) {
      streams.pool.longWrites.acquire(1);
    }
    streams.pins.add(this);
  }

  /** Takes over the buffer, unless it throws. */
  void write(byte[] buffer, int dataLength) {
    unconfirmed.add(send(buffer, dataLength));
  }

  /** A buffer for the block group after a {@link #write}. If memory is short, or too much is unsynced, the request waits for one of its own. */
  byte[] nextBuffer() {
    while (unconfirmed.size() > 1 && (unconfirmed.get(1).failure().isDone() || streams.unsynced.isAtLimit())) {
      streams.buffers.giveBack(confirmOldest());
    }
    boolean isFarAhead = unconfirmed.size() >= MAX_UNCONFIRMED_GROUPS || streams.unsynced.isAtLimit();
    boolean needsOwn = isFarAhead || unconfirmed.getFirst().failure().isDone();
    return needsOwn ? confirmOldest() : streams.buffers.takeSpare().orElseGet(this::confirmOldest);
  }

  /** Waits until all block groups are confirmed. */
  List<Piece> finish() {
    while (!unconfirmed.isEmpty()) {
      streams.buffers.giveBack(confirmOldest());
    }
    finishPiece();
    return pinnedPieces();
  }

  private Write send(byte[] buffer, int dataLength) {
    long startNanos = threads.nanos();
    for (int attempt = 0; ; attempt++) {
      Optional<Write> write = (isLong ? ownChunk() : streams.pool.shared()).append(buffer, dataLength);
      if (write.isPresent()) {
        streams.unsynced.countUntil(write.get().failure(), dataLength);
        return write.get();
      }
      pauseOrGiveUp(attempt, startNanos, "each new chain has failed at once");
    }
  }

  private OpenChunk ownChunk() {
    borrowed = borrowed.filter(chunk -> !chunk.isLeft()).or(() -> Optional.of(streams.pool.borrow()));
    return borrowed.orElseThrow();
  }

  private byte[] confirmOldest() {
    long startNanos = threads.nanos();
    for (int attempt = 0; ; attempt++) {
      Write oldest = unconfirmed.getFirst();
      if (!threads.await(oldest.failure(), limit)) {
        throw Refusal.UNAVAILABLE.because("the nodes have not synced the bytes within %d s", limit.toSeconds());
      }
      Optional<String> failure = oldest.failure().join();
      if (failure.isEmpty()) {
        onConfirmed(unconfirmed.removeFirst());
        return oldest.buffer();
      }
      pauseOrGiveUp(attempt, startNanos, failure.get());
      sendAgain(oldest.chunk());
    }
  }

  private void pauseOrGiveUp(int attempt, long startNanos, String reason) {
    if (threads.hasPassed(limit, startNanos)) {
      throw Refusal.UNAVAILABLE.because("too few nodes take writes (%s)", reason);
    }
    if (attempt >= QUICK_RETRIES) {
      threads.sleep(RETRY_PAUSE);
    }
  }

  private void sendAgain(OpenChunk failed) {
    for (int i = 0; i < unconfirmed.size(); i++) {
      Write write = unconfirmed.get(i);
      if (write.chunk() == failed) {
        unconfirmed.set(i, send(write.buffer(), write.group().length()));
        failed.release();
      }
    }
  }

  /** The growing piece keeps one use of its chunk, so that the chunk is not sealed. */
  private void onConfirmed(Write write) {
    Optional<Piece> longer = growing.flatMap(last -> last.piece.joinedWith(write.group()));
    if (longer.isPresent()) {
      write.chunk().release();
    } else {
      finishPiece();
    }
    growing = Optional.of(new Growing(write.chunk(), longer.orElse(write.group())));
    streams.bytesIn.add(write.group().length());
  }

  private void finishPiece() {
    growing.ifPresent(last -> {
      finished.add(last.piece);
      last.chunk.release();
    });
    growing = Optional.empty();
  }

  @Override
  public List<Piece> pinnedPieces() {
    return List.copyOf(finished);
  }

  void close() {
    streams.pins.remove(this);
    finishPiece();
    for (Write write : unconfirmed) {
      write.chunk().release();
      var _ = write.failure().thenRun(() -> streams.buffers.giveBack(write.buffer()));
    }
    borrowed.ifPresent(streams.pool::giveBack);
    if (isLong) {
      streams.pool.longWrites.release(1);
    }
  }
}
