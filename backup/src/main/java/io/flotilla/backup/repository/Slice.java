package io.flotilla.backup.repository;

import io.flotilla.files.namespace.Piece;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A stretch of a piece, and the unit that a repository stores. A piece never changes, so equal slices have equal bytes.
 *
 * @param seed that of the piece's chunk
 */
public record Slice(Piece piece, long seed) {
  public static final int MAX_BYTES = 4 << 20;

  /** The order of all lists of slices. */
  static final Comparator<Piece> BY_PLACE = Comparator.comparingLong(Piece::chunk).thenComparingInt(Piece::offset);

  /** The slices of a piece, or of a stretch that begins with a slice. */
  public static List<Piece> cut(Piece piece) {
    return cut(piece, MAX_BYTES);
  }

  /** The same in stretches of several slices. */
  public static List<Piece> cut(Piece piece, int bytes) {
    return IntStream.range(0, Math.ceilDiv(piece.length(), bytes))
        .mapToObj(number -> piece.slice(number * bytes, bytes)).toList();
  }
}
