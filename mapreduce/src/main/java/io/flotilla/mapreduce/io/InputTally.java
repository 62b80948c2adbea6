package io.flotilla.mapreduce.io;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Semaphore;

/**
 * Counts what one planning finds, so that it stops before it fills the heap. It also ends a planning whose thread is interrupted.
 * The methods are called within listings, so they throw an {@link UncheckedIOException}.
 */
final class InputTally implements AutoCloseable {
  /** Above this part of a limit, a planning is large. */
  private static final int SMALL_DIVISOR = 16;

  private final Semaphore largePlanning;
  private final Set<String> names = new HashSet<>();
  private long nameBytes;
  private long pieces;
  private boolean isLarge;

  /** A large planning waits for the permit of {@code largePlanning}, because the heap holds only one. */
  InputTally(Semaphore largePlanning) {
    this.largePlanning = largePlanning;
  }

  static void throwIfCancelled() {
    if (Thread.currentThread().isInterrupted()) {
      throw stop("it was cancelled");
    }
  }

  /** Counts a file or an object once, however many globs match it. */
  void add(String name) {
    if (names.add(name)) {
      nameBytes += name.getBytes(StandardCharsets.UTF_8).length;
      limit(names.size(), PlanLimits.MAX_FILES, "files");
      limit(nameBytes, PlanLimits.MAX_NAME_BYTES, "bytes in the names of its files");
    }
  }

  /** Counts the pieces of an object. Each append may add one. */
  void addPieces(int count) {
    pieces += count;
    limit(pieces, PlanLimits.MAX_PIECES, "pieces in its objects");
  }

  private void limit(long count, long most, String what) {
    if (count > most) {
      throw stop(PlanLimits.rule(most, what));
    }
    if (count > most / SMALL_DIVISOR && !isLarge) {
      becomeLarge();
    }
    throwIfCancelled();
  }

  private static UncheckedIOException stop(String why) {
    return new UncheckedIOException(why, new IOException(why));
  }

  private void becomeLarge() {
    try {
      largePlanning.acquire();
      isLarge = true;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    if (isLarge) {
      largePlanning.release();
    }
  }
}
