package io.flotilla.simulation.world;

import io.flotilla.persistence.StoredContent;
import io.flotilla.raft.actor.SnapshotSpool;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/**
 * Collects a snapshot in memory, for tests and simulations. As with a file, a reader gets wrong content if the spool changes while it reads.
 */
public final class MemorySnapshotSpool implements SnapshotSpool {
  private byte[] gathered = new byte[0];

  @Override
  public synchronized long write(long offset, byte[] data) throws IOException {
    if (offset > gathered.length) {
      throw new IOException("ends at %d, before the chunk at %d".formatted(gathered.length, offset));
    }
    byte[] more = Arrays.copyOf(gathered, (int) offset + data.length);
    System.arraycopy(data, 0, more, (int) offset, data.length);
    gathered = more;
    return more.length;
  }

  @Override
  public StoredContent content() {
    return new StoredContent() {
      @Override
      public long sizeBytes() {
        return now().length;
      }

      @Override
      public InputStream open(long offsetBytes) {
        return new InputStream() {
          private int position = (int) offsetBytes;

          @Override
          public int available() {
            return Math.max(0, now().length - position);
          }

          @Override
          public int read() {
            byte[] bytes = now();
            return position < bytes.length ? Byte.toUnsignedInt(bytes[position++]) : -1;
          }

          @Override
          public int read(byte[] into, int offset, int length) {
            byte[] bytes = now();
            int count = Math.min(length, bytes.length - position);
            if (count <= 0) {
              return length == 0 ? 0 : -1;
            }
            System.arraycopy(bytes, position, into, offset, count);
            position += count;
            return count;
          }
        };
      }
    };
  }

  private synchronized byte[] now() {
    return gathered;
  }

  @Override
  public synchronized void clear() {
    gathered = new byte[0];
  }
}
