package io.flotilla.cluster.duty;

import java.time.Duration;
import java.util.Optional;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** When an actor begins its rounds. They never overlap, and no wake-up is lost. Only that actor may use it. */
public final class RoundTimer<C> {
  private final TimerScheduler<C> timers;
  private final C wake;
  private final Runnable round;
  private boolean isInRound;
  private boolean isWoken;

  /** The actor calls {@link #onWake} for the message {@code wake}. */
  public RoundTimer(TimerScheduler<C> timers, C wake, Runnable round) {
    this.timers = timers;
    this.wake = wake;
    this.round = round;
  }

  /** Begins a round, or another one after the current one. */
  public void onWake() {
    isWoken = isInRound;
    if (!isInRound) {
      timers.cancelAll();
      isInRound = true;
      round.run();
    }
  }

  /** Without a pause, only a wake-up begins the next round. */
  public void onRoundEnded(Optional<Duration> pause) {
    isInRound = false;
    if (isWoken) {
      onWake();
    } else {
      pause.ifPresent(delay -> timers.startSingleTimer(wake, delay));
    }
  }
}
