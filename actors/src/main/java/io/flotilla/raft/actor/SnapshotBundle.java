package io.flotilla.raft.actor;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import io.flotilla.persistence.SnapshotFiles;
import io.flotilla.persistence.StoredContent;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A saved snapshot as one sequence of bytes, which a leader sends in chunks. A snapshot without files is only its content.
 * One with files has these pieces: a header, the content, and each file. The header is {@link #MARK}, the length of the
 * {@link BundleListing} as four bytes, and the listing. No chunk has bytes of two pieces. {@link BundleSpool} takes it apart.
 */
final class SnapshotBundle {
  /** No content begins with these bytes: the first two would be the level 0, and the others are random. */
  private static final byte[] MARK = HexFormat.of().parseHex("8000c7e15b2a94d6f3087e41ad6c19b5");
  static final int LISTING_OFFSET = MARK.length + Integer.BYTES;

  /** {@code files} has the size of each file by its name, in the order in which they are sent. */
  @Since(2)
  record BundleListing(long contentBytes, SortedMap<String, Long> files) {
    static final RecordCodec<BundleListing> CODEC = RecordCodec.of(BundleListing.class);
  }

  record Chunk(byte[] data, boolean done) {}

  @FunctionalInterface
  private interface Source {
    byte[] read(long offset, int length) throws IOException;
  }

  private record Piece(long sizeBytes, Source source) {}

  private final List<Piece> pieces = new ArrayList<>();

  /** Blocks. */
  SnapshotBundle(StoredContent content) throws IOException {
    pieces.add(new Piece(content.sizeBytes(), (offset, length) -> {
      try (InputStream in = content.open(offset)) {
        return in.readNBytes(length);
      }
    }));
    Optional<SnapshotFiles> files = content.files();
    if (files.isPresent()) {
      BundleListing listing = new BundleListing(content.sizeBytes(), files.get().sizes());
      pieces.addFirst(headerOf(listing));
      listing.files().forEach((name, sizeBytes) ->
          pieces.add(new Piece(sizeBytes, (offset, length) -> files.get().read(name, offset, length))));
    }
  }

  private static Piece headerOf(BundleListing listing) {
    byte[] encoded = BundleListing.CODEC.encode(listing);
    byte[] header = ByteBuffer.allocate(LISTING_OFFSET + encoded.length).put(MARK).putInt(encoded.length).put(encoded).array();
    return new Piece(header.length, (offset, length) -> Arrays.copyOfRange(header, (int) offset, (int) offset + length));
  }

  /** The length of the listing, if this first chunk is that of a snapshot with files. */
  static Optional<Integer> listingBytes(byte[] firstChunk) {
    boolean isMarked = firstChunk.length >= LISTING_OFFSET && Arrays.equals(firstChunk, 0, MARK.length, MARK, 0, MARK.length);
    return isMarked ? Optional.of(ByteBuffer.wrap(firstChunk).getInt(MARK.length)) : Optional.empty();
  }

  /** Empty if the offset is past the end. Blocks. */
  Optional<Chunk> read(long offset, int maxBytes) throws IOException {
    long sizeBytes = pieces.stream().mapToLong(Piece::sizeBytes).sum();
    long inPiece = offset;
    for (Piece piece : pieces) {
      if (inPiece < piece.sizeBytes) {
        byte[] data = piece.source.read(inPiece, (int) Math.min(maxBytes, piece.sizeBytes - inPiece));
        return Optional.of(new Chunk(data, offset + data.length == sizeBytes));
      }
      inPiece -= piece.sizeBytes;
    }
    return offset == sizeBytes ? Optional.of(new Chunk(new byte[0], true)) : Optional.empty();
  }
}
