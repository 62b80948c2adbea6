package io.flotilla.etcd.gateway;

import io.flotilla.etcd.wire.EtcdError;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Bounds the memory of the answers that clients have not taken yet. While it is full, large pages wait for their turn. */
final class AnswerMemory {
  /** Their sizes are unknown until they arrive, so only a few may be on their way. */
  private static final int READS_IN_TURN = 4;
  private static final Duration STALL = Duration.ofSeconds(2);

  private final long maxBytes;
  private final Executor loop;
  private final Deque<Runnable> waiting = new ArrayDeque<>();
  private int reading;
  private volatile long heldBytes;

  AnswerMemory(long maxBytes, Executor loop) {
    this.maxBytes = maxBytes;
    this.loop = loop;
  }

  /** Any thread may call this. */
  long heldBytes() {
    return heldBytes;
  }

  void add(long bytes) {
    long before = heldBytes;
    heldBytes = before + bytes;
    if (before >= maxBytes && !isFull()) {
      loop.execute(this::startWaiting);
    }
  }

  private boolean isFull() {
    return heldBytes >= maxBytes;
  }

  /** Whether a page that has just arrived may be used. */
  boolean hasRoom() {
    return !isFull() && waiting.isEmpty();
  }

  /** Runs a read once there is room, and after those that have waited longer. */
  <T> CompletionStage<T> inTurn(Supplier<CompletionStage<T>> read) {
    CompletableFuture<Void> turn = new CompletableFuture<>();
    CompletionStage<T> result = turn.thenCompose(_ -> read.get()).whenComplete((_, _) -> {
      reading--;
      loop.execute(this::startWaiting); // By then the caller has counted the page.
    });
    waiting.add(() -> turn.complete(null));
    loop.execute(this::startWaiting);
    return result;
  }

  private void startWaiting() {
    while (!isFull() && reading < READS_IN_TURN && !waiting.isEmpty()) {
      reading++;
      waiting.remove().run();
    }
  }

  /** While others wait for room, ends the calls whose clients have taken nothing for the longest time. */
  void endStalled(Collection<Call> calls, long nowNanos) {
    if (!isFull()) {
      return;
    }
    List<Call> stalled = calls.stream()
        .filter(call -> call.heldBytes() > 0 && nowNanos - call.progressNanos() >= STALL.toNanos())
        .sorted(Comparator.comparingLong(call -> call.progressNanos() - nowNanos)).toList();
    for (Call call : stalled) {
      if (heldBytes > maxBytes / 2) {
        call.fail(EtcdError.TIMED_OUT);
      }
    }
  }
}
