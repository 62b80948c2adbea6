package io.flotilla.files.chunk;

import static io.flotilla.files.namespace.Piece.BLOCK_BYTES;
import static io.flotilla.files.namespace.Piece.BLOCK_HEADER_BYTES;

import io.flotilla.files.namespace.Piece;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * The format of a piece, on disk and between nodes. Each block has the length of its data and a CRC-32C as four bytes each, and then
 * the data. The checksum also covers the chunk's id and the block's offset, so a hole or a misplaced block fails the check.
 *
 * <p>Pieces are written and read in <em>block groups</em> of a few blocks.
 */
public final class Blocks {
  /** The most data in a block group. Its buffer stays below half of the smallest region of the collector G1. */
  public static final int GROUP_BYTES = 4 * BLOCK_BYTES;

  private Blocks() {}

  public static byte[] newGroupBuffer() {
    return new byte[Piece.storedBytes(GROUP_BYTES)];
  }

  public static List<Piece> groupsOf(Piece piece) {
    return IntStream.range(0, Math.ceilDiv(piece.length(), GROUP_BYTES)).mapToObj(i -> piece.slice(i * GROUP_BYTES, GROUP_BYTES)).toList();
  }

  /** Where a block group's buffer has this byte of its data. */
  public static int positionOf(int dataIndex) {
    return dataIndex + BLOCK_HEADER_BYTES * (dataIndex / BLOCK_BYTES + 1);
  }

  /** How many bytes a full block has from this byte of the data on. */
  public static int restOfBlock(int dataIndex) {
    return BLOCK_BYTES - dataIndex % BLOCK_BYTES;
  }

  /** Writes the headers into a buffer that already has the data. */
  public static void addHeaders(Piece group, byte[] buffer) {
    for (int done = 0; done < group.length(); done += BLOCK_BYTES) {
      int at = Piece.storedBytes(done);
      ByteBuffer.wrap(buffer).putLong(at, headerOf(group.slice(done, BLOCK_BYTES), buffer, at));
    }
  }

  /** The length of the data before the first bad block. The buffer has {@code available} bytes of the block group, from {@code start} on. */
  public static int goodLength(Piece group, byte[] buffer, int start, int available) {
    for (int done = 0; done < group.length(); done += BLOCK_BYTES) {
      Piece block = group.slice(done, BLOCK_BYTES);
      int at = start + Piece.storedBytes(done);
      if (at + block.storedBytes() > start + available || ByteBuffer.wrap(buffer).getLong(at) != headerOf(block, buffer, at)) {
        return done;
      }
    }
    return group.length();
  }

  /** Buffers for the header and for the data of each block. Those for the data are adjacent parts of {@code data}. */
  static ByteBuffer[] partsOf(Piece group, ByteBuffer data) {
    return IntStream.range(0, Math.ceilDiv(group.length(), BLOCK_BYTES))
        .mapToObj(i -> Stream.of(ByteBuffer.allocate(BLOCK_HEADER_BYTES),
        data.slice(i * BLOCK_BYTES, Math.min(BLOCK_BYTES, group.length() - i * BLOCK_BYTES)))).flatMap(both -> both)
        .toArray(ByteBuffer[]::new);
  }

  /** The same as the other method, for {@link #partsOf} after a read. */
  static int goodLength(Piece group, ByteBuffer[] parts) {
    for (int i = 0; i < parts.length; i += 2) {
      int done = i / 2 * BLOCK_BYTES;
      if (parts[i + 1].hasRemaining()
          || parts[i].getLong(0) != headerOf(group.slice(done, BLOCK_BYTES), parts[i + 1].flip())) {
        return done;
      }
    }
    return group.length();
  }

  private static long headerOf(Piece block, byte[] buffer, int at) {
    return headerOf(block, ByteBuffer.wrap(buffer, at + BLOCK_HEADER_BYTES, block.length()));
  }

  private static long headerOf(Piece block, ByteBuffer data) {
    CRC32C checksum = new CRC32C();
    checksum.update(ByteBuffer.allocate(Long.BYTES + Integer.BYTES).putLong(block.chunk()).putInt(block.offset()).array());
    checksum.update(data);
    return ((long) block.length() << Integer.SIZE) | checksum.getValue();
  }
}
