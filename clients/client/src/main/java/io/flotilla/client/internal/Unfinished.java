package io.flotilla.client.internal;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Counts work that the client's close waits for. Thread-safe. */
public final class Unfinished {
  private int count;

  Unfinished() {}

  /** Counts the work until it ends in any way. */
  public void add(CompletionStage<?> work) {
    begin();
    work.whenComplete((value, failure) -> end());
  }

  synchronized void begin() {
    count++;
  }

  synchronized void end() {
    count--;
    notifyAll();
  }

  synchronized int count() {
    return count;
  }

  /** An interrupt does not end the wait, because programs often close their client after one. The flag is kept. */
  synchronized void awaitAtMost(int remaining, Duration limit) {
    long deadlineNanos = System.nanoTime() + limit.toNanos();
    boolean isInterrupted = false;
    while (count > remaining && deadlineNanos - System.nanoTime() > 0) {
      try {
        TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
      } catch (InterruptedException e) {
        isInterrupted = true;
      }
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
