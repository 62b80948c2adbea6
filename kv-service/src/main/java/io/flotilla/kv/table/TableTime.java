package io.flotilla.kv.table;

import io.flotilla.kv.KvClient;
import io.flotilla.raft.actor.RaftClock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The clocks and the timer of a client of tables. A simulation provides its own. */
public record TableTime(RaftClock clock, Function<Duration, CompletionStage<Void>> timer) {
  /** A callback may block, so it must not run on the JVM's timer thread. */
  static final TableTime SYSTEM = new TableTime(RaftClock.system(), delay -> CompletableFuture.runAsync(() -> { },
      CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS, Thread::startVirtualThread)));

  /** Like {@link Tables#of}, with this time. */
  public Tables tablesOf(KvClient client) {
    return new Tables(client, this);
  }

  CompletionStage<Void> after(Duration delay) {
    return timer.apply(delay);
  }
}
