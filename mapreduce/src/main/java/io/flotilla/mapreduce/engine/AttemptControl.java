package io.flotilla.mapreduce.engine;

import io.flotilla.mapreduce.job.Counters;
import io.flotilla.mapreduce.job.RecordPosition;
import io.flotilla.mapreduce.job.TaskProgress;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Connects an attempt's thread with the threads that watch it. The attempt calls {@link #beat} at every record. A beat costs one volatile read,
 * unless the attempt has to report its progress.
 */
public final class AttemptControl {
  private final Consumer<TaskProgress> progress;
  private volatile boolean isReportDue;
  private volatile Source source = new Source() {};
  private double fraction;
  /** When the last beat was noticed. */
  private long beatNanos = System.nanoTime();

  /** The current state of the attempt. */
  interface Source {
    /** From 0 to 1. Called only by the attempt's own thread. */
    default double fraction() {
      return 0;
    }

    default Counters counters() {
      return Counters.NONE;
    }

    /** The current record. Also called by other threads, which may see a slightly older one. */
    default Optional<RecordPosition> position() {
      return Optional.empty();
    }
  }

  /** Creates the control of one attempt. {@code progress} is called on the attempt's thread. */
  public AttemptControl(Consumer<TaskProgress> progress) {
    this.progress = progress;
  }

  /** Requests a progress report at the next beat. To be called every {@link #tickMillis}. */
  synchronized void requestProgress() {
    if (!isReportDue) {
      isReportDue = true;
      beatNanos = System.nanoTime();
    }
  }

  /** Whether there was no beat for longer than the timeout. */
  synchronized boolean isHanging(Duration timeout) {
    return System.nanoTime() - beatNanos > timeout.toNanos();
  }

  /** At most a second, because users see the progress. */
  static long tickMillis(Duration timeout) {
    return Math.clamp(timeout.toMillis() / 4, 1, 1_000);
  }

  /** The record that is being processed. */
  public Optional<RecordPosition> position() {
    return source.position();
  }

  void begin(Source newSource) {
    source = newSource;
  }

  /** Shows that the attempt is advancing. */
  void beat() {
    if (isReportDue) {
      report();
    }
  }

  private void report() {
    isReportDue = false;
    fraction = Math.clamp(source.fraction(), fraction, 1);
    progress.accept(new TaskProgress(fraction, source.counters(), source.position()));
  }
}
