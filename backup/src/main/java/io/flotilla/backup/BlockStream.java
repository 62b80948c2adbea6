package io.flotilla.backup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** A stream that is read in blocks. */
abstract class BlockStream extends InputStream {
  static final int BLOCK_BYTES = 64 << 10;

  private ByteBuffer block = ByteBuffer.allocate(0);

  /** An empty block ends the stream. */
  abstract byte[] nextBlock() throws IOException;

  /** Returns what one call of the stream gives. {@code readNBytes} would drop these bytes if its next call failed. */
  static byte[] readSome(InputStream in) throws IOException {
    byte[] bytes = new byte[BLOCK_BYTES];
    return Arrays.copyOf(bytes, Math.max(0, in.read(bytes)));
  }

  @Override
  public int read() throws IOException {
    return hasBytes() ? block.get() & 0xFF : -1;
  }

  @Override
  public int read(byte[] target, int from, int length) throws IOException {
    if (length > 0 && !hasBytes()) {
      return -1;
    }
    int count = Math.min(length, block.remaining());
    block.get(target, from, count);
    return count;
  }

  private boolean hasBytes() throws IOException {
    if (!block.hasRemaining()) {
      block = ByteBuffer.wrap(nextBlock());
    }
    return block.hasRemaining();
  }
}
