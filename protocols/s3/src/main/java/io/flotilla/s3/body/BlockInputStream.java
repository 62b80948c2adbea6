package io.flotilla.s3.body;

import java.io.IOException;
import java.io.InputStream;

/** A stream whose subclass implements only the read of several bytes. */
public abstract class BlockInputStream extends InputStream {
  /** Reads at least one byte, or returns -1 at the end. {@code length} is positive. */
  protected abstract int readSome(byte[] bytes, int offset, int length) throws IOException;

  @Override
  public final int read(byte[] bytes, int offset, int length) throws IOException {
    return length == 0 ? 0 : readSome(bytes, offset, length);
  }

  @Override
  public final int read() throws IOException {
    byte[] one = new byte[1];
    return readSome(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }
}
