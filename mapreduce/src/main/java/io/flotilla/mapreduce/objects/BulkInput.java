package io.flotilla.mapreduce.objects;

import java.io.IOException;
import java.io.InputStream;

/** A stream that only has to implement the reading of arrays. */
public abstract class BulkInput extends InputStream {
  @Override
  public final int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public abstract int read(byte[] into, int offset, int length) throws IOException;
}
