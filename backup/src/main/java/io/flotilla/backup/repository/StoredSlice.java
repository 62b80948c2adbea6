package io.flotilla.backup.repository;

import io.flotilla.files.PieceLists;
import io.flotilla.files.namespace.Piece;
import java.nio.ByteBuffer;

/** Where a repository has a slice. The index of a backup and the end of a pack are lists of these, in a fixed size. */
public record StoredSlice(Slice slice, Pack pack, int position, byte[] sha256) {
  static final int BYTES = PieceLists.PIECE_BYTES + 2 * Long.BYTES + 2 * Integer.BYTES + Sha256.BYTES;

  public Piece piece() {
    return slice.piece();
  }

  byte[] toBytes() {
    return PieceLists.put(ByteBuffer.allocate(BYTES), piece()).putLong(slice.seed()).putLong(pack.run())
        .putInt(pack.number())
        .putInt(position).put(sha256).array();
  }

  /** The caller must have checked the checksum of the bytes. */
  static StoredSlice take(ByteBuffer in) {
    StoredSlice stored = new StoredSlice(new Slice(PieceLists.take(in), in.getLong()), new Pack(in.getLong(), in.getInt()),
        in.getInt(), new byte[Sha256.BYTES]);
    in.get(stored.sha256);
    return stored;
  }
}
