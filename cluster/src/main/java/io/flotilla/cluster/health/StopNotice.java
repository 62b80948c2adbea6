package io.flotilla.cluster.health;

import io.flotilla.raft.actor.RaftClock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** Whether this node is stopping, or has been permitted to. Thread-safe. */
public final class StopNotice {
  /** If no signal follows a permission within this time, other nodes may stop again. */
  public static final Duration RESERVATION = Duration.ofMinutes(1);

  private record Reservation(long sinceNanos) {}

  private final RaftClock clock;
  private final AtomicReference<Optional<Reservation>> latest = new AtomicReference<>(Optional.empty());
  private volatile boolean hasBegun;

  public StopNotice(RaftClock clock) {
    this.clock = clock;
  }

  /** The node has got its signal. That is final. */
  public void begin() {
    hasBegun = true;
  }

  /** Announces a stop for the time of a {@link #RESERVATION}. The result withdraws this announcement, but no other one. */
  public Runnable reserve() {
    Optional<Reservation> own = Optional.of(new Reservation(clock.nanos()));
    Optional<Reservation> earlier = latest.getAndSet(own);
    return () -> latest.compareAndSet(own, earlier);
  }

  public boolean isStopping() {
    return hasBegun || latest.get().filter(reservation -> clock.nanos() - reservation.sinceNanos < RESERVATION.toNanos()).isPresent();
  }
}
