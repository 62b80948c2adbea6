package io.flotilla.cluster.client;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Counts the ticks in which a router measures its timeouts, and sends it a message for each. A node always has long queries in
 * progress. So while no timeout is near, the clock can skip ticks, and count them afterwards. Only the router's actor uses it.
 */
final class TickClock<M> {
  static final Duration TICK = Duration.ofMillis(25);
  static final long TICK_NANOS = TICK.toNanos();

  private final TimerScheduler<M> timers;
  private final M message;
  private final LongSupplier nanos;
  private long tick;
  /** When the current tick was due. */
  private long tickNanos;
  private boolean isRunning;
  private boolean isSkipping;

  TickClock(TimerScheduler<M> timers, M message, LongSupplier nanos) {
    this.timers = timers;
    this.message = message;
    this.nanos = nanos;
  }

  static long ticks(Duration duration) {
    return Math.max(1, duration.toMillis() / TICK.toMillis());
  }

  long tick() {
    return tick;
  }

  void start() {
    if (!isRunning) {
      isRunning = true;
      tickNanos = nanos.getAsLong();
      timers.startTimerAtFixedRate(message, TICK);
    }
  }

  void stop() {
    timers.cancel(message);
    isRunning = false;
  }

  /** Sends nothing before this tick, unless the actor gets another message. */
  void skipUntil(long dueTick) {
    if (dueTick > tick + 1) {
      isSkipping = true;
      timers.startSingleTimer(message, Duration.ofNanos((dueTick - tick) * TICK_NANOS));
    }
  }

  /** Call this before the actor handles any message. */
  void onMessage(M received) {
    long passed = message.equals(received) ? 1 : 0;
    if (isSkipping) {
      isSkipping = false;
      long elapsedNanos = Math.max(0, nanos.getAsLong() - tickNanos);
      passed = Math.max(passed, elapsedNanos / TICK_NANOS);
      timers.startTimerAtFixedRate(message, TICK.minusNanos(elapsedNanos % TICK_NANOS), TICK);
    }
    tick += passed;
    tickNanos += passed * TICK_NANOS;
  }
}
