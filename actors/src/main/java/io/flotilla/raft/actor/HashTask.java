package io.flotilla.raft.actor;

import io.flotilla.raft.PeerId;
import io.flotilla.raft.machine.StateParts;
import io.flotilla.raft.machine.StateView;
import io.flotilla.text.Causes;
import io.flotilla.text.Printable;
import java.time.Duration;
import java.util.SortedMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Hashes one view of a replica's state on another thread. It pauses in proportion to the time that it has worked. So
 * the cost is the same for small and large records, and it falls further while the disk or the cores are busy.
 */
final class HashTask {
  private static final long SLICE_NANOS = Duration.ofMillis(5).toNanos();

  /** A slice can seem long because the whole process was paused. */
  private static final long MAX_PAUSE_NANOS = Duration.ofSeconds(1).toNanos();
  private static final int MAX_REASON_CHARS = 300;

  private final ReplicaSpec replica;
  private final long index;
  private final CountDownLatch cancelled = new CountDownLatch(1);
  private volatile StateHash status;

  // Only the hashing thread uses these.
  private long hashedBytes;
  private long sliceStartNanos;

  HashTask(ReplicaSpec replica, long index) {
    this.replica = replica;
    this.index = index;
    this.status = new StateHash.Hashing(index, 0);
  }

  PeerId owner() {
    return replica.self();
  }

  StateHash status() {
    return status;
  }

  /** Call it on the machine's thread. A failure ends only the check. Otherwise one entry could stop all replicas. */
  void start(Consumer<StateParts> offer, Executor executor) {
    StateView view = new StateView();
    var _ = CompletableFuture.runAsync(() -> offer.accept(view), Runnable::run)
        .thenApplyAsync(_ -> hash(view), executor)
        .whenComplete((_, _) -> view.close())
        .whenComplete((hashed, failure) -> status = failure == null ? hashed : failureOf(failure.getCause()));
  }

  void cancel() {
    cancelled.countDown();
  }

  private StateHash hash(StateView view) {
    sliceStartNanos = replica.clock().nanos();
    SortedMap<String, String> parts = view.hashes(this::onHashed);
    pauseOrThrow(0); // A machine may have caught the exception, and written only a part.
    return new StateHash.Hashed(index, hashedBytes, parts);
  }

  private void onHashed(int bytes) {
    hashedBytes += bytes;
    status = new StateHash.Hashing(index, hashedBytes);
    long workedNanos = replica.clock().nanos() - sliceStartNanos;
    if (workedNanos >= SLICE_NANOS) {
      pauseOrThrow(Math.min(MAX_PAUSE_NANOS, (long) (workedNanos / replica.settings().checkTimeShare()) - workedNanos));
      sliceStartNanos = replica.clock().nanos();
    }
  }

  private void pauseOrThrow(long nanos) {
    try {
      if (cancelled.await(nanos, TimeUnit.NANOSECONDS)) {
        throw new CancellationException();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new CancellationException();
    }
  }

  private StateHash failureOf(Throwable cause) {
    if (cancelled.getCount() == 0) {
      return new StateHash.NotHashed(index, "it has stopped or installed a snapshot");
    }
    StringBuilder reason = new StringBuilder();
    Causes.describe(cause).codePoints().limit(MAX_REASON_CHARS).forEach(reason::appendCodePoint);
    return new StateHash.NotHashed(index, Printable.line(reason.toString()));
  }
}
