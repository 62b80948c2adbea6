package io.flotilla.files;

import io.flotilla.files.namespace.Piece;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Pieces in the requests of backups. A piece is its chunk as eight bytes, and its offset and length as four bytes each. */
public final class PieceLists {
  public static final int PIECE_BYTES = Long.BYTES + 2 * Integer.BYTES;

  private PieceLists() {}

  public static byte[] write(List<Piece> pieces) {
    ByteBuffer out = ByteBuffer.allocate(pieces.size() * PIECE_BYTES);
    pieces.forEach(piece -> put(out, piece));
    return out.array();
  }

  public static ByteBuffer put(ByteBuffer out, Piece piece) {
    return out.putLong(piece.chunk()).putInt(piece.offset()).putInt(piece.length());
  }

  /** Throws an {@link IllegalArgumentException} unless the bytes are whole, valid pieces. */
  public static List<Piece> read(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    List<Piece> pieces = new ArrayList<>();
    while (in.hasRemaining()) {
      pieces.add(take(in));
    }
    return pieces;
  }

  /** The same for pieces of which each is followed by its bytes. */
  public static List<FileBackups.PieceBytes> readWithBytes(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    List<FileBackups.PieceBytes> pieces = new ArrayList<>();
    while (in.hasRemaining()) {
      Piece piece = take(in);
      require(in, piece.length());
      pieces.add(new FileBackups.PieceBytes(piece, in.slice(in.position(), piece.length())));
      in.position(in.position() + piece.length());
    }
    return pieces;
  }

  public static Piece take(ByteBuffer in) {
    require(in, PIECE_BYTES);
    return new Piece(in.getLong(), in.getInt(), in.getInt());
  }

  private static void require(ByteBuffer in, int bytes) {
    if (in.remaining() < bytes) {
      throw new IllegalArgumentException("the last piece is cut off");
    }
  }
}
