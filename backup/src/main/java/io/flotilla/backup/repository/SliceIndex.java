package io.flotilla.backup.repository;

import io.flotilla.files.namespace.Piece;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.stream.Stream;

/** The slices of one backup, in the order of their places. It reads from the disk, and keeps nothing. Thread-safe. */
public final class SliceIndex implements Closeable {
  private static final int PAGE_SLICES = 1_000;

  private final LocalFile file;
  private final FileChannel channel;
  private final int count;

  SliceIndex(LocalFile file) throws IOException {
    this.file = file;
    this.channel = file.openChannel();
    this.count = Math.toIntExact(channel.size() / StoredSlice.BYTES);
  }

  public int count() {
    return count;
  }

  /** The number of this slice. */
  public int numberOf(Piece slice) throws IOException {
    int low = 0;
    int high = count - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      int order = Slice.BY_PLACE.compare(get(middle).piece(), slice);
      if (order == 0) {
        return middle;
      } else if (order < 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    throw new IOException("the backup's index lacks " + slice);
  }

  public StoredSlice get(int number) throws IOException {
    return read(number, 1).getFirst();
  }

  /** Some slices from this number on. Empty at the end. */
  public List<StoredSlice> page(int first) throws IOException {
    return read(first, Math.min(PAGE_SLICES, count - first));
  }

  private List<StoredSlice> read(int first, int slices) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(slices * StoredSlice.BYTES);
    while (bytes.hasRemaining()) {
      if (channel.read(bytes, (long) first * StoredSlice.BYTES + bytes.position()) < 0) {
        throw new EOFException(file.path() + " has become shorter");
      }
    }
    bytes.flip();
    return Stream.generate(() -> StoredSlice.take(bytes)).limit(slices).toList();
  }

  @Override
  public void close() throws IOException {
    try (file) {
      channel.close();
    }
  }
}
