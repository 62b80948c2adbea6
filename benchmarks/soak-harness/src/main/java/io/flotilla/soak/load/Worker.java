package io.flotilla.soak.load;

import io.flotilla.soak.host.Host;
import io.flotilla.soak.host.Time;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;

/** A thread that makes one call after the other, and records how each has ended. */
public final class Worker {
  /** It grows with each failure. Otherwise the TLS handshakes of the retries would take the CPU time that starting nodes need. */
  private static final Duration BACKOFF = Duration.ofMillis(500);
  private static final int MOST_BACKOFF_STEPS = 8;
  private static final Duration STOP_LIMIT = Duration.ofSeconds(30);

  /** One call. It has failed if it throws. */
  interface Step {
    void take(long number) throws Exception;
  }

  public record Attempt(long beganNanos, long endedNanos, boolean succeeded) {}

  private final Service service;
  private final String name;
  private final Route route;
  private final int turn;
  private final Duration pause;
  private final Step step;
  private final List<Attempt> attempts = new ArrayList<>();
  private final Thread thread = Thread.ofPlatform().daemon().unstarted(this::work);
  private volatile boolean isStopping;
  private volatile String lastFailure = "none";

  /**
   * @param turn the number of consecutive calls in which the worker uses each of its keys
   * @param pause the mean time between two calls
   */
  Worker(Service service, String name, Route route, int turn, Duration pause, Step step) {
    this.service = service;
    this.name = name;
    this.route = route;
    this.turn = turn;
    this.pause = pause;
    this.step = step;
  }

  public Service service() {
    return service;
  }

  public synchronized List<Attempt> attempts() {
    return List.copyOf(attempts);
  }

  /** When the first answer came of a whole turn of successful calls that has begun after this time. Empty if there is no such turn yet. */
  public synchronized OptionalLong recoveredAfter(long timeNanos) {
    int first = attempts.size();
    while (first > 0 && attempts.get(first - 1).beganNanos() >= timeNanos) {
      first--;
    }
    int successes = 0;
    for (int index = first; index < attempts.size(); index++) {
      successes = attempts.get(index).succeeded() ? successes + 1 : 0;
      if (successes == turn) {
        return OptionalLong.of(attempts.get(index - turn + 1).endedNanos());
      }
    }
    return OptionalLong.empty();
  }

  @Override
  public String toString() {
    return "%s, %s at %s (last failure: %s)".formatted(service.title(), name, route.name(), lastFailure);
  }

  boolean mayUse(Host host) {
    return route.hosts().contains(host);
  }

  void start() {
    thread.start();
  }

  void askToStop() {
    isStopping = true;
  }

  /** Interrupts a call that has passed its client's time limit. It is then recorded as failed. */
  void awaitStop() throws InterruptedException {
    if (!thread.join(STOP_LIMIT)) {
      thread.interrupt();
      thread.join(STOP_LIMIT.toMillis());
    }
  }

  private void work() {
    try {
      int failures = 0;
      for (long number = 0; !isStopping; number++) {
        long beganNanos = Time.nowNanos();
        boolean succeeded = attempt(number);
        record(new Attempt(beganNanos, Time.nowNanos(), succeeded));
        failures = succeeded ? 0 : failures + 1;
        Thread.sleep(succeeded ? nextPause() : BACKOFF.multipliedBy(Math.min(failures, MOST_BACKOFF_STEPS)));
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private Duration nextPause() {
    return Duration.ofNanos(ThreadLocalRandom.current().nextLong(2 * pause.toNanos()));
  }

  private boolean attempt(long number) {
    try {
      step.take(number);
      return true;
    } catch (Exception failure) {
      lastFailure = failure.toString();
      return false;
    }
  }

  private synchronized void record(Attempt attempt) {
    attempts.add(attempt);
  }
}
