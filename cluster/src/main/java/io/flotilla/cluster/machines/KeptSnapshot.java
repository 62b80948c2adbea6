package io.flotilla.cluster.machines;

import io.flotilla.persistence.SnapshotContent;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * A machine's state at the moment of a backup. Its bytes are the index and the group's time as eight bytes each, and then
 * the snapshot. Only the replica that is asked for a page writes them, into its heap.
 */
final class KeptSnapshot {
  private static final int PAGE_BYTES = 256 * 1024;

  /** If the backup's node dies, the first command after this much of the group's time frees the memory. */
  private static final long LIFETIME_MILLIS = Duration.ofHours(1).toMillis();

  private final long index;
  private final long timeMillis;
  private final SnapshotContent content;
  private final List<byte[]> pages = new ArrayList<>();
  private final CRC32C checksum = new CRC32C();

  KeptSnapshot(long index, long timeMillis, SnapshotContent content) {
    this.index = index;
    this.timeMillis = timeMillis;
    this.content = content;
  }

  long index() {
    return index;
  }

  boolean hasEndedAt(long nowMillis) {
    return nowMillis - timeMillis > LIFETIME_MILLIS;
  }

  /** After a failure, the caller must drop this snapshot. */
  CopyProtocol.SnapshotPage page(int number) throws IOException {
    if (pages.isEmpty()) {
      write();
    }
    return new CopyProtocol.SnapshotPage(number < pages.size() ? Optional.of(pages.get(number)) : Optional.empty(),
        checksum.getValue());
  }

  private void write() throws IOException {
    DataOutputStream out = new DataOutputStream(new BufferedOutputStream(new OutputStream() {
      @Override
      public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int from, int length) {
        checksum.update(bytes, from, length);
        for (int done = 0; done < length; done += PAGE_BYTES) {
          pages.add(Arrays.copyOfRange(bytes, from + done, from + Math.min(length, done + PAGE_BYTES)));
        }
      }
    }, PAGE_BYTES));
    out.writeLong(index);
    out.writeLong(timeMillis);
    content.writeTo(out);
    out.flush();
  }
}
