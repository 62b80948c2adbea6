package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.api.ByteSink;
import io.flotilla.mapreduce.api.OutputFormat;
import java.io.IOException;

/** A part of the output that consists of lines. They are stored in large blocks. */
abstract class LinePart<K, V> implements RecordOutput<K, V> {
  private static final int FLUSH_BYTES = 256 * 1024;

  private final OutputFormat<K, V> format;
  private final ByteSink lines = new ByteSink();
  private long flushedBytes;

  LinePart(OutputFormat<K, V> format) {
    this.format = format;
  }

  abstract void store(byte[] block, int length) throws IOException;

  @Override
  public final void write(K key, V value) throws IOException {
    int wholeBytes = lines.length();
    try {
      format.writeLine(key, value, lines);
    } catch (RuntimeException e) { // The job's code may catch it and go on, so only whole lines must remain.
      lines.clear();
      lines.write(lines.array(), 0, wholeBytes);
      throw e;
    }
    if (lines.length() >= FLUSH_BYTES) {
      flush();
    }
  }

  @Override
  public final long bytesWritten() {
    return flushedBytes + lines.length();
  }

  final void flush() throws IOException {
    store(lines.array(), lines.length());
    flushedBytes += lines.length();
    lines.clear();
  }
}
