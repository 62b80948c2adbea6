package io.flotilla.files.platform;

import java.io.IOException;
import java.time.Duration;

/** A connection between two nodes, as TCP provides it. One thread uses it at a time. After an exception it can only be closed. */
public interface Link extends AutoCloseable {

  /** Limits how long a later read or write waits without progress. It then throws a {@link java.net.SocketTimeoutException}. */
  void setTimeout(Duration limit) throws IOException;

  /** The bytes may stay in a buffer until {@link #flush}. */
  void write(byte[] bytes, int length) throws IOException;

  void flush() throws IOException;

  void readFully(byte[] into, int offset, int length) throws IOException;

  @Override
  void close();
}
