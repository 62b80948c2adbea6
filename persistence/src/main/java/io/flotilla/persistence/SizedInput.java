package io.flotilla.persistence;

import java.io.IOException;
import java.io.InputStream;

/**
 * Makes a stream of known size behave like that of a file: all the rest is available, and a read is short only at the end.
 * Applications often rely on both, and would otherwise restore only a part of their state without noticing it.
 */
public final class SizedInput extends InputStream {
  private final InputStream in;
  private long remainingBytes;

  public SizedInput(InputStream in, long sizeBytes) {
    this.in = in;
    this.remainingBytes = sizeBytes;
  }

  @Override
  public int available() {
    return Math.clamp(remainingBytes, 0, Integer.MAX_VALUE);
  }

  @Override
  public int read() throws IOException {
    int value = in.read();
    if (value >= 0) {
      remainingBytes--;
    }
    return value;
  }

  @Override
  public int read(byte[] target, int start, int length) throws IOException {
    int count = in.readNBytes(target, start, length);
    remainingBytes -= count;
    return count == 0 && length > 0 ? -1 : count;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
