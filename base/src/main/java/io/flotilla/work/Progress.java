package io.flotilla.work;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** How far one step of a command is. One thread at a time may use it. */
public interface Progress extends AutoCloseable {
  /** A total that is not known. */
  long UNKNOWN = -1;

  /** What a step counts. */
  enum Unit { BYTES, KEYS, ZNODES, CHUNKS, ROWS }

  void advance(long units);

  @Override
  default void close() {}

  /** Advances by the bytes that are read from the stream. */
  default InputStream counting(InputStream source) {
    return new FilterInputStream(source) {
      @Override
      public int read() throws IOException {
        int next = in.read();
        advance(next < 0 ? 0 : 1);
        return next;
      }

      @Override
      public int read(byte[] target, int from, int length) throws IOException {
        int count = in.read(target, from, length);
        advance(Math.max(0, count));
        return count;
      }
    };
  }
}
