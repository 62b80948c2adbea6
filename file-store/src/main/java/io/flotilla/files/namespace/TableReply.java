package io.flotilla.files.namespace;

import io.flotilla.codec.RecordCodec;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;

/** The namespace's answers to commands and queries. */
public sealed interface TableReply {
  RecordCodec<TableReply> CODEC = RecordCodec.of(TableReply.class);

  record Done() implements TableReply {}

  record Refused(Refusal refusal, String message) implements TableReply {}

  /** {@code tableId} is empty before the first announcement. */
  record Nodes(Optional<UUID> tableId, SortedMap<String, Announcement> nodes) implements TableReply {}

  /** The chunk after the command. Empty if it is not in the namespace. */
  record ChunkState(Optional<Chunk> chunk) implements TableReply {}

  /** {@code sealed} has the chunks that could not be pinned. */
  record Held(List<Long> sealed) implements TableReply {}

  /** Has all chunks after the query's id and up to {@code upToId}. Ids in that range are never given out again. */
  record ChunkPage(List<Chunk> chunks, long upToId, boolean hasMore) implements TableReply {}

  record PiecePage(List<Piece> pieces, boolean hasMore) implements TableReply {}

  /**
   * The namespace in numbers.
   *
   * @param objectBytes counts shared pieces once for each object
   * @param all each chunk once
   * @param byNode only the nodes that are in a chain
   * @param byChainSize the number of chunks with this many members
   */
  record Summary(long buckets, long objects, long objectBytes, long uploads, Share all, SortedMap<String, Share> byNode,
      SortedMap<Integer, Long> byChainSize) implements TableReply {

    public long shortChains(int chainSize) {
      return byChainSize.headMap(chainSize).values().stream().mapToLong(Long::longValue).sum();
    }
  }

  record Share(long chunks, long liveBytes) {
    public static final Share NONE = new Share(0, 0);

    Share plus(Share other) {
      return new Share(chunks + other.chunks, liveBytes + other.liveBytes);
    }
  }

  record Bucket(String name, long createdMillis) implements TableReply {}

  record BucketList(List<Bucket> buckets) implements TableReply {}

  record Written(ObjectInfo info) implements TableReply {}

  /** {@code offset} is where the record begins. Size and ETag are those of the object just after it. */
  record Appended(long offset, long sizeBytes, String etag) implements TableReply {}

  /** {@code objects} is present once the snapshot is complete. */
  record SnapshotState(long id, Optional<Long> objects) implements TableReply {}

  /** For each deletion, the reason why its condition does not hold. */
  record Deleted(List<Optional<Refusal>> refusals) implements TableReply {}

  /** {@code chunks} has only those of the first pieces. */
  record Found(StoredObject object, List<Chunk> chunks) implements TableReply {}

  /** If {@code next} is present, the next page begins after it. */
  record ObjectPage(List<ListedObject> objects, List<String> commonPrefixes, Optional<String> next) implements TableReply {}

  record ListedObject(String key, long version, long sizeBytes, long modifiedMillis, String etag) {}

  record UploadInfo(String key, long id, long createdMillis) implements TableReply {}

  /** {@code next} is the last common prefix, or the key of the last upload. */
  record UploadPage(List<UploadInfo> uploads, List<String> commonPrefixes, Optional<String> next) implements TableReply {}

  record PartInfo(int number, long sizeBytes, long modifiedMillis, String etag, Optional<Checksum> checksum) implements TableReply {}

  record PartPage(List<PartInfo> parts, boolean hasMore) implements TableReply {}
}
