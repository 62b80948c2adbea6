package io.flotilla.node;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;

/** Passes what is printed to a {@link LogQueue}, line by line. Pekko, Netty and the JDK print some failures directly. */
final class QueuedStream extends OutputStream {
  private static final int MAX_LINE_BYTES = 64 * 1024;

  private final LogQueue queue;
  private final PrintStream target;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();

  private QueuedStream(LogQueue queue, PrintStream target) {
    this.queue = queue;
    this.target = target;
  }

  /** A thread-safe stream that never waits for the target. */
  static PrintStream of(LogQueue queue, PrintStream target) {
    return new PrintStream(new QueuedStream(queue, target), false, target.charset());
  }

  @Override
  public void write(int value) {
    line.write(value);
    if (value == '\n' || line.size() == MAX_LINE_BYTES) {
      flush();
    }
  }

  @Override
  public void flush() {
    if (line.size() > 0) {
      byte[] bytes = line.toByteArray();
      line.reset();
      queue.add(LogQueue.Kind.NODE, bytes.length, () -> {
        target.writeBytes(bytes);
        target.flush();
      });
    }
  }
}
