package io.flotilla.cluster.client;

import io.flotilla.raft.actor.RaftClock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** The clock and the timers of a client. A simulation provides its own. */
public record ClientTime(ActorSystem<?> system, RaftClock clock) {
  /** The pause before a request is repeated. */
  public static final Duration RETRY_PAUSE = Duration.ofMillis(100);

  public long nanos() {
    return clock.nanos();
  }

  public Duration until(long nanos) {
    return Duration.ofNanos(Math.max(0, nanos - nanos()));
  }

  public CompletionStage<Void> after(Duration delay) {
    CompletableFuture<Void> passed = new CompletableFuture<>();
    system.scheduler().scheduleOnce(delay, () -> passed.complete(null), system.executionContext());
    return passed;
  }
}
