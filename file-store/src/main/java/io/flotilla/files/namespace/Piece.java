package io.flotilla.files.namespace;

import java.util.List;
import java.util.Optional;

/**
 * Adjacent blocks of a chunk. All but the last have {@link #BLOCK_BYTES} of data.
 *
 * @param offset where the first block begins in the chunk's file
 * @param length the bytes of data, without the blocks' headers
 */
public record Piece(long chunk, int offset, int length) {
  public static final int BLOCK_BYTES = 64 * 1024;
  public static final int BLOCK_HEADER_BYTES = 8;
  private static final int MAX_BYTES = 512 << 20;

  public Piece {
    if (offset < 0 || offset > MAX_BYTES || length < 1 || length > MAX_BYTES) {
      throw new IllegalArgumentException("no chunk has %d bytes at offset %d".formatted(length, offset));
    }
  }

  /** The size of this much data with its headers. */
  public static int storedBytes(int length) {
    return length + BLOCK_HEADER_BYTES * Math.ceilDiv(length, BLOCK_BYTES);
  }

  public int storedBytes() {
    return storedBytes(length);
  }

  public static long lengthOf(List<Piece> pieces) {
    long length = 0;
    for (Piece piece : pieces) {
      length += piece.length();
    }
    return length;
  }

  /** At most {@code maxLength} bytes, after the first {@code skipped}. Both must end with a block, or beyond the piece. */
  public Piece slice(int skipped, int maxLength) {
    return new Piece(chunk, offset + storedBytes(skipped), Math.min(maxLength, length - skipped));
  }

  /** The two pieces as one, if the other continues this one. */
  public Optional<Piece> joinedWith(Piece next) {
    boolean isAdjacent = chunk == next.chunk && offset + storedBytes() == next.offset;
    return isAdjacent && length % BLOCK_BYTES == 0
        ? Optional.of(new Piece(chunk, offset, length + next.length)) : Optional.empty();
  }
}
