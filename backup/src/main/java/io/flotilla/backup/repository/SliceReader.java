package io.flotilla.backup.repository;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Reads slices from packs, and checks them. Neighbours in a pack take one request. Thread-safe. */
public record SliceReader(Storage storage) {
  /** Reading so many unwanted bytes costs less than another request. */
  private static final int MAX_GAP_BYTES = 256 << 10;
  private static final int MAX_READ_BYTES = Slice.MAX_BYTES + MAX_GAP_BYTES;

  /** Gets the bytes of a slice, or nothing if they are damaged or missing. */
  public interface Receiver {
    void accept(int number, Optional<ByteBuffer> bytes) throws IOException;
  }

  /** Passes on each slice in order, with its number in the list. */
  public void read(List<StoredSlice> slices, Receiver receiver) throws IOException {
    for (int first = 0; first < slices.size(); ) {
      int end = endOfNeighbours(slices, first);
      readTogether(slices, first, end, receiver);
      first = end;
    }
  }

  /** If the bytes cannot be decrypted, it reads each half. Otherwise the damage would cost the good neighbours too. */
  private void readTogether(List<StoredSlice> slices, int first, int end, Receiver receiver) throws IOException {
    int from = slices.get(first).position();
    Optional<byte[]> bytes = read(slices.get(first).pack(), from, endOf(slices.get(end - 1)) - from);
    if (bytes.isEmpty() && end - first > 1) {
      int middle = (first + end) >>> 1;
      readTogether(slices, first, middle, receiver);
      readTogether(slices, middle, end, receiver);
      return;
    }
    for (int number = first; number < end; number++) {
      StoredSlice slice = slices.get(number);
      receiver.accept(number, bytes.flatMap(all -> checked(slice, all, from)));
    }
  }

  private static int endOfNeighbours(List<StoredSlice> slices, int first) {
    int end = first + 1;
    for (; end < slices.size(); end++) {
      StoredSlice next = slices.get(end);
      int gap = next.position() - endOf(slices.get(end - 1));
      boolean isNear = next.pack().equals(slices.get(first).pack()) && gap >= 0 && gap <= MAX_GAP_BYTES;
      if (!isNear || endOf(next) - slices.get(first).position() > MAX_READ_BYTES) {
        break;
      }
    }
    return end;
  }

  /** A missing pack has no bytes. */
  private Optional<byte[]> read(Pack pack, int from, int length) throws IOException {
    try {
      return Optional.of(storage.read(pack.name(), from, length));
    } catch (NoSuchFileException _) {
      return Optional.of(new byte[0]);
    } catch (DamagedException _) {
      return Optional.empty();
    }
  }

  private static Optional<ByteBuffer> checked(StoredSlice slice, byte[] bytes, int from) {
    return endOf(slice) - from > bytes.length ? Optional.empty()
        : Optional.of(ByteBuffer.wrap(bytes, slice.position() - from, slice.piece().length()))
            .filter(own -> Arrays.equals(Sha256.of(own), slice.sha256()));
  }

  private static int endOf(StoredSlice slice) {
    return slice.position() + slice.piece().length();
  }
}
