package io.flotilla.convert.image;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Reports the steps of long work, and how far a slow step is. It also ends the work once the thread that created it is
 * interrupted. One thread at a time may use it.
 */
public final class Progress {
  private static final Duration REPORT_EVERY = Duration.ofSeconds(2);

  private final Consumer<String> lines;
  private final Thread owner = Thread.currentThread();
  private String step = "";
  private long total;
  private long done;
  private long reportedNanos;

  public Progress(Consumer<String> lines) {
    this.lines = lines;
  }

  /** Begins a step that consists of about {@code units} units of work. */
  public void begin(String name, long units) throws InterruptedIOException {
    stopIfInterrupted();
    step = name;
    total = Math.max(1, units);
    done = 0;
    report(name + " ...");
  }

  public void advance(long units) throws InterruptedIOException {
    stopIfInterrupted();
    done = Math.min(total, done + units);
    if (System.nanoTime() - reportedNanos > REPORT_EVERY.toNanos()) {
      report("%s: %d%%".formatted(step, 100 * done / total));
    }
  }

  private void report(String line) {
    reportedNanos = System.nanoTime();
    lines.accept(line);
  }

  private void stopIfInterrupted() throws InterruptedIOException {
    if (owner.isInterrupted()) {
      throw new InterruptedIOException("interrupted");
    }
  }
}
