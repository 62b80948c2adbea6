package io.flotilla.backup.repository;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The end of a pack: its {@link StoredSlice}s, their SHA-256, and their number as four bytes. So a pack can be checked and
 * used without a backup that names it.
 */
final class PackList {
  static final int MAX_SLICES = 20_000;

  private static final int END_BYTES = Sha256.BYTES + Integer.BYTES;

  private PackList() {}

  static byte[] write(List<StoredSlice> slices) {
    ByteBuffer out = ByteBuffer.allocate(slices.size() * StoredSlice.BYTES + END_BYTES);
    slices.forEach(slice -> out.put(slice.toBytes()));
    return out.put(Sha256.of(out.duplicate().flip())).putInt(slices.size()).array();
  }

  /** Empty if the list is damaged or is that of another pack, or if the pack is gone. */
  static Optional<List<StoredSlice>> read(Storage storage, Pack pack, long packBytes) throws IOException {
    try {
      return packBytes < END_BYTES ? Optional.empty()
          : read(storage, pack, packBytes - END_BYTES, storage.read(pack.name(), packBytes - END_BYTES, END_BYTES));
    } catch (NoSuchFileException | DamagedException _) {
      return Optional.empty();
    }
  }

  private static Optional<List<StoredSlice>> read(Storage storage, Pack pack, long listEnd, byte[] end) throws IOException {
    int count = end.length == END_BYTES ? ByteBuffer.wrap(end).getInt(Sha256.BYTES) : 0;
    if (count < 1 || count > MAX_SLICES || (long) count * StoredSlice.BYTES > listEnd) {
      return Optional.empty();
    }
    int listBytes = count * StoredSlice.BYTES;
    ByteBuffer list = ByteBuffer.wrap(storage.read(pack.name(), listEnd - listBytes, listBytes));
    if (!Arrays.equals(Sha256.of(list), Arrays.copyOf(end, Sha256.BYTES))) {
      return Optional.empty();
    }
    List<StoredSlice> slices = Stream.generate(() -> StoredSlice.take(list)).limit(count).toList();
    return slices.getFirst().pack().equals(pack) ? Optional.of(slices) : Optional.empty();
  }
}
