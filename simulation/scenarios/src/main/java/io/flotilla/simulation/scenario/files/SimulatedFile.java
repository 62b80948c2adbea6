package io.flotilla.simulation.scenario.files;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.files.chunk.Blocks;
import io.flotilla.files.namespace.Piece;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/** The content of a chunk's file, whether or not it has a name. */
final class SimulatedFile {
  private record Range(int from, int to) {
    boolean overlaps(int position, int count) {
      return from < position + count && position < to;
    }
  }

  private final List<Range> written = new ArrayList<>();
  private int syncedWrites;
  private byte[] bytes = {};

  void write(int position, byte[] source, int count) {
    require(written.stream().noneMatch(range -> range.overlaps(position, count)), "Stored bytes never change",
        "a file is written again at %d", position);
    bytes = Arrays.copyOf(bytes, Math.max(bytes.length, position + count));
    System.arraycopy(source, 0, bytes, position, count);
    written.add(new Range(position, position + count));
  }

  void sync() {
    syncedWrites = written.size();
  }

  int read(int position, byte[] into, int offset, int maxCount) {
    int count = Math.clamp(bytes.length - position, 0, maxCount);
    System.arraycopy(bytes, Math.min(position, bytes.length), into, offset, count);
    return count;
  }

  int length() {
    return bytes.length;
  }

  /** Without holes, and without an end that a crash has cut off. */
  long usedBytes() {
    return written.stream().mapToLong(range -> Math.clamp(bytes.length, range.from, range.to) - range.from).sum();
  }

  /** Whether the piece is undamaged, and would survive a crash. */
  boolean hasDurably(Piece piece) {
    return unsynced().stream().noneMatch(range -> range.overlaps(piece.offset(), piece.storedBytes()))
        && Blocks.goodLength(piece, bytes, piece.offset(), bytes.length - piece.offset()) == piece.length();
  }

  /** Each write since the last sync is kept, torn or lost, independently of the others. */
  void losePower(RandomGenerator random) {
    for (Range range : unsynced().reversed()) {
      int end = List.of(range.from, random.nextInt(range.from, range.to), range.to).get(random.nextInt(3));
      Arrays.fill(bytes, end, range.to, (byte) 0);
      if (range.to == bytes.length && random.nextBoolean()) {
        bytes = Arrays.copyOf(bytes, end);
      }
    }
    sync();
  }

  void flipBit(int position) {
    if (position < bytes.length) {
      bytes[position] ^= 1;
    }
  }

  private List<Range> unsynced() {
    return written.subList(syncedWrites, written.size());
  }
}
