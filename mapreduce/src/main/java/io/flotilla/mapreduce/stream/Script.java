package io.flotilla.mapreduce.stream;

import io.flotilla.mapreduce.api.ByteSink;
import io.flotilla.mapreduce.api.Bytes;
import io.flotilla.mapreduce.job.TaskException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Iterator;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * A running command. Each of its three pipes has a thread, because the command may block on any of them. These threads only queue
 * events. So the task's own thread emits and counts, while it waits for the command to read or to end.
 */
final class Script {
  /** The size of Hadoop's buffer. As there, a command that exits early fails its task unless it has missed only the last block. */
  private static final int BLOCK_BYTES = 128 * 1024;
  private static final int QUEUED_EVENTS = 32;
  private static final Executor PIPES = Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("script-pipe").factory());

  interface Pairs {
    /** Both are valid only during the call. */
    void accept(Bytes key, Bytes value) throws IOException;
  }

  private sealed interface Event {}

  private record Read(LineSplitter lines, byte[] block) implements Event {}

  private record Closed(LineSplitter lines) implements Event {}

  private record ReadFailed(IOException cause) implements Event {}

  private record Written(boolean isAccepted) implements Event {}

  private final String name;
  private final Process process;
  private final Pairs pairs;
  private final ScriptReports reports;
  private final Runnable beat;
  private final BlockingQueue<Event> events = new ArrayBlockingQueue<>(QUEUED_EVENTS);
  private final ByteSink input = new ByteSink();
  private final Bytes key = new Bytes();
  private final Bytes value = new Bytes();
  private int openOutputs = 2;
  private boolean isWriting;
  private boolean hasMissedInput;

  /** {@code name} is for messages. {@code beat} runs at each sign of life. */
  Script(String name, Process process, int maxLineBytes, Pairs pairs, ScriptReports reports, Runnable beat) {
    this.name = name;
    this.process = process;
    this.pairs = pairs;
    this.reports = reports;
    this.beat = beat;
    PIPES.execute(() -> read(process.getInputStream(), new LineSplitter(maxLineBytes, this::onLine)));
    PIPES.execute(() -> read(process.getErrorStream(), new LineSplitter(ScriptReports.MAX_LINE_BYTES, reports)));
  }

  void writeLine(Bytes line) throws IOException {
    input.write(line.array(), line.from(), line.length());
    input.write((byte) '\n');
    if (input.length() >= BLOCK_BYTES) {
      sendBlock(false);
    }
  }

  /** Writes one line for each value. */
  void writeGroup(Bytes groupKey, Iterator<Bytes> values) throws IOException {
    while (values.hasNext()) {
      input.write(groupKey.array(), groupKey.from(), groupKey.length());
      input.write((byte) '\t');
      writeLine(values.next());
    }
  }

  /** Ends the input, and passes on the rest of the output. Throws unless the command succeeds. */
  void finish() throws IOException {
    sendBlock(true);
    awaitSuccess();
  }

  private void sendBlock(boolean isLast) throws IOException {
    while (isWriting) {
      handleEvent();
    }
    if (hasMissedInput) {
      awaitSuccess();
      throw new TaskException("%s ended before it had read all its input%s".formatted(name, reports.tail()), false);
    }
    byte[] block = Arrays.copyOf(input.array(), input.length());
    input.clear();
    isWriting = true;
    PIPES.execute(() -> queue(new Written(write(block, isLast))));
  }

  private void awaitSuccess() throws IOException {
    while (openOutputs > 0) {
      handleEvent();
    }
    int status = process.onExit().join().exitValue();
    if (status != 0) {
      throw new TaskException("%s exited with status %d%s".formatted(name, status, reports.tail()), false);
    }
  }

  private void handleEvent() throws IOException {
    switch (nextEvent()) {
      case Read(var lines, var block) -> lines.add(block);
      case Closed(var lines) -> {
        lines.finish();
        openOutputs--;
      }
      case ReadFailed(var cause) -> throw new TaskException("the output of %s cannot be read: %s".formatted(name, cause), false);
      case Written(var isAccepted) -> {
        isWriting = false;
        hasMissedInput = !isAccepted;
      }
    }
    beat.run();
  }

  private Event nextEvent() throws InterruptedIOException {
    try {
      return events.take();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for " + name);
    }
  }

  /** The key ends at the first tab. Without one, the value is empty. */
  private void onLine(Bytes line, boolean isWhole) throws IOException {
    if (!isWhole) {
      throw new TaskException("%s wrote a line that is longer than flotilla.mapreduce.max-record-size (%d bytes)"
          .formatted(name, line.length()), true);
    }
    byte[] bytes = line.array();
    int end = line.from() + line.length();
    int tab = line.from();
    while (tab < end && bytes[tab] != '\t') {
      tab++;
    }
    int valueFrom = Math.min(tab + 1, end);
    pairs.accept(key.set(bytes, line.from(), tab - line.from()), value.set(bytes, valueFrom, end - valueFrom));
  }

  // The threads of the pipes

  private boolean write(byte[] block, boolean isLast) {
    OutputStream pipe = process.getOutputStream();
    try {
      pipe.write(block);
      if (isLast) {
        pipe.close();
      }
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private void read(InputStream pipe, LineSplitter lines) {
    byte[] buffer = new byte[BLOCK_BYTES];
    try (pipe) {
      for (int count = pipe.read(buffer); count >= 0; count = pipe.read(buffer)) {
        queue(new Read(lines, Arrays.copyOf(buffer, count)));
      }
      queue(new Closed(lines));
    } catch (IOException e) {
      queue(new ReadFailed(e));
    }
  }

  private void queue(Event event) {
    try {
      events.put(event);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
