package io.flotilla.files.namespace;

import io.flotilla.codec.RecordCodec;
import java.util.List;
import java.util.Optional;

/** The questions to the namespace. A page may have fewer items than were asked for, so that it fits into a message. */
public sealed interface TableQuery {
  RecordCodec<TableQuery> CODEC = RecordCodec.of(TableQuery.class);

  record GetNodes() implements TableQuery {}

  /** The {@code lost} nodes do not count for the size of a chain. */
  record Summarize(List<String> lost) implements TableQuery {
    public Summarize() {
      this(List.of());
    }
  }

  record GetChunk(long id) implements TableQuery {}

  record ListChunks(long afterId) implements TableQuery {}

  /** The live pieces of a chunk, whether named or pinned. */
  record ListPieces(long chunk, int fromOffset) implements TableQuery {}

  record GetSnapshot(long id) implements TableQuery {}

  record ListBuckets() implements TableQuery {}

  record GetBucket(String bucket) implements TableQuery {}

  record GetObject(ObjectName name) implements TableQuery {}

  record ListObjects(Listing listing) implements TableQuery {}

  /** The objects after this key that have one of the pieces. */
  record ListOwners(String bucket, String after, List<Piece> pieces) implements TableQuery {}

  /** With {@code afterId}, the page begins with the later uploads of the key {@code listing.after}. */
  record ListUploads(Listing listing, Optional<Long> afterId) implements TableQuery {}

  record ListParts(ObjectName name, long uploadId, int afterNumber, int maxItems) implements TableQuery {}
}
