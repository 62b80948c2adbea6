package io.flotilla.node;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The lines that wait for the one thread that writes the log. A full queue drops its oldest lines, because the newest
 * may say why the process ends. Logback's {@code AsyncAppender} drops the newest, does not count them, and has no limit
 * in bytes. Thread-safe.
 */
final class LogQueue {
  /** Each kind has its own limit, so that other lines cannot push out those of the audit log. */
  enum Kind { NODE, AUDIT }

  /** An estimate for the objects around a line's text. */
  static final int LINE_OVERHEAD_BYTES = 256;

  private record Line(long number, long bytes, Runnable write) {}

  /** The waiting lines, and how many were dropped since the previous batch. */
  private record Batch(List<Line> lines, long dropped, long droppedOfAudit) {}

  private final class Lane {
    private final Deque<Line> lines = new ArrayDeque<>();
    private long bytes;
    private long dropped;
    private long reported;

    void add(Line line) {
      while (bytes + line.bytes > maxBytes && !lines.isEmpty()) {
        bytes -= lines.removeFirst().bytes;
        dropped++;
      }
      lines.addLast(line);
      bytes += line.bytes;
    }

    /** Returns how many lines were dropped since the previous call. */
    long drainTo(List<Line> batch) {
      batch.addAll(lines);
      lines.clear();
      bytes = 0;
      long unreported = dropped - reported;
      reported = dropped;
      return unreported;
    }
  }

  private final long maxBytes;
  private final Lane node = new Lane();
  private final Lane audit = new Lane();
  private long lastAdded;
  private long lastWritten;

  /** The limit is for each kind. The batch that is being written can have the same size again. */
  LogQueue(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Never waits for the log. */
  synchronized void add(Kind kind, long textBytes, Runnable write) {
    laneOf(kind).add(new Line(++lastAdded, textBytes + LINE_OVERHEAD_BYTES, write));
    notifyAll();
  }

  synchronized long dropped(Kind kind) {
    return laneOf(kind).dropped;
  }

  /** Waits until the lines that were added so far are written, or until the limit has passed. */
  synchronized void flush(Duration limit) throws InterruptedException {
    long last = lastAdded;
    long endNanos = System.nanoTime() + limit.toNanos();
    while (lastWritten < last && endNanos - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, endNanos - System.nanoTime());
    }
  }

  /** Writes lines until the thread is interrupted. {@code warn} must write directly, not through this queue. */
  void writeAll(Consumer<String> warn) {
    try {
      while (true) {
        write(take(), warn);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized Batch take() throws InterruptedException {
    while (lastWritten == lastAdded) {
      wait();
    }
    List<Line> lines = new ArrayList<>();
    long droppedOfAudit = audit.drainTo(lines);
    long dropped = droppedOfAudit + node.drainTo(lines);
    lines.sort(Comparator.comparingLong(Line::number));
    return new Batch(lines, dropped, droppedOfAudit);
  }

  private void write(Batch batch, Consumer<String> warn) {
    if (batch.dropped > 0) {
      attempt(() -> warn.accept("The log was blocked or too slow: dropped %d lines, %d of them from the audit log"
          .formatted(batch.dropped, batch.droppedOfAudit)));
    }
    for (Line line : batch.lines) {
      attempt(line.write);
    }
    onWritten(batch.lines.getLast().number);
  }

  private static void attempt(Runnable write) {
    try {
      write.run();
    } catch (RuntimeException _) {
      // There is no other place to report this, and the next line may have a destination that works.
    }
  }

  private synchronized void onWritten(long number) {
    lastWritten = number;
    notifyAll();
  }

  private Lane laneOf(Kind kind) {
    return kind == Kind.AUDIT ? audit : node;
  }
}
