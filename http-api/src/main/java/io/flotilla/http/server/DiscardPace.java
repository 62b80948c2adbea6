package io.flotilla.http.server;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Limits how fast a server reads the bodies of refused requests. Without a limit, a flood of large requests would take a whole
 * processor, and would keep the node busy long after its clients have gone. Thread-safe.
 */
final class DiscardPace {
  /** About 8 MiB a second. */
  private static final long NANOS_PER_BYTE = 120;
  /** So much unused time is saved up. A short overload then waits for nothing. */
  private static final Duration MAX_CREDIT = Duration.ofSeconds(4);
  private static final Duration MAX_WAIT = Duration.ofSeconds(2);
  /** A waiting connection costs no processor time. Without this pause, its client would connect again at once, which does. */
  private static final Duration PAUSE_WITHOUT_TURN = Duration.ofSeconds(10);
  /** Such a body needs no turn, so a flood does not keep small requests from their answers. */
  private static final long SMALL_BYTES = 64 << 10;

  private long nextTurnNanos = System.nanoTime() - MAX_CREDIT.toNanos();

  /** Completes with true when these bytes may be read, or with false if too many others are waiting. */
  synchronized CompletionStage<Boolean> awaitTurn(long bytes) {
    if (bytes <= SMALL_BYTES) {
      return CompletableFuture.completedFuture(true);
    }
    long nowNanos = System.nanoTime();
    long waitNanos = Math.max(-MAX_CREDIT.toNanos(), nextTurnNanos - nowNanos);
    if (waitNanos > MAX_WAIT.toNanos()) {
      return after(PAUSE_WITHOUT_TURN.toNanos(), false);
    }
    nextTurnNanos = nowNanos + waitNanos + bytes * NANOS_PER_BYTE;
    return after(waitNanos, true);
  }

  private static CompletionStage<Boolean> after(long nanos, boolean hasTurn) {
    return new CompletableFuture<Boolean>().completeOnTimeout(hasTurn, nanos, TimeUnit.NANOSECONDS);
  }
}
