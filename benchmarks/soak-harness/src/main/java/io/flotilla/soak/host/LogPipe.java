package io.flotilla.soak.host;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.Semaphore;

/** A named pipe that carries a node's output to its log file, as a log collector does. It outlives the node's processes. */
public final class LogPipe {
  private static final int BUFFER_BYTES = 8192;
  private static final Duration STOP_LIMIT = Duration.ofSeconds(30);

  private final Path pipe;
  private final Path log;
  /** It is also open for writing. Otherwise the reader would reach the end when a node ends. */
  private final RandomAccessFile bothEnds;
  private final Semaphore gate = new Semaphore(1);

  LogPipe(Path pipe, Path log) throws IOException, InterruptedException {
    this.pipe = pipe;
    this.log = log;
    Shell.run("mkfifo", pipe);
    bothEnds = new RandomAccessFile(pipe.toFile(), "rw");
    Thread.ofPlatform().daemon().start(this::copy);
  }

  File entrance() {
    return pipe.toFile();
  }

  /** Stops the reader, and fills the pipe with zeros. The node alone would need minutes to fill it. */
  public void block() throws IOException, InterruptedException {
    gate.acquire();
    // The reader makes room once more, until it has reached the gate.
    fill();
    if (!Time.holdsWithin(STOP_LIMIT, gate::hasQueuedThreads)) {
      throw new IOException("the reader of " + pipe + " does not stop");
    }
    fill();
  }

  public void unblock() {
    gate.release();
  }

  /** Writes directly to the log file, also while the pipe is blocked. Each character is one byte. */
  void append(String text) throws IOException {
    Files.writeString(log, text, StandardCharsets.ISO_8859_1, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  private void fill() throws IOException, InterruptedException {
    try {
      Shell.run("env", "LC_ALL=C", "dd", "if=/dev/zero", "of=" + pipe, "bs=1", "oflag=nonblock");
    } catch (IOException failure) {
      if (!failure.getMessage().contains("temporarily unavailable")) {
        throw failure;
      }
    }
  }

  private void copy() {
    byte[] buffer = new byte[BUFFER_BYTES];
    try {
      for (int count = bothEnds.read(buffer); count > 0; count = bothEnds.read(buffer)) {
        gate.acquireUninterruptibly();
        gate.release();
        append(new String(buffer, 0, count, StandardCharsets.ISO_8859_1).replace("\0", ""));
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
