package io.flotilla.files.namespace;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import io.flotilla.files.rules.BucketSetting;
import io.flotilla.files.rules.Lifecycle;
import io.flotilla.files.rules.Traits;
import io.flotilla.files.rules.VersionId;
import io.flotilla.raft.machine.meter.Readings;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;

/** The namespace's answers to commands and queries. */
public sealed interface NamespaceReply {
  RecordCodec<NamespaceReply> CODEC = RecordCodec.of(NamespaceReply.class);

  record Done() implements NamespaceReply {}

  record Refused(Refusal refusal, String message) implements NamespaceReply {}

  /** {@code tableId} is empty before the first announcement. */
  record Nodes(Optional<UUID> tableId, SortedMap<String, Announcement> nodes) implements NamespaceReply {}

  /** The chunk after the command. Empty if it is not in the namespace. */
  record ChunkState(Optional<Chunk> chunk) implements NamespaceReply {}

  /** {@code sealed} has the chunks that could not be pinned. */
  record Held(List<Long> sealed) implements NamespaceReply {}

  /** Has all chunks after the query's id and up to {@code upToId}. Ids in that range are never given out again. */
  record ChunkPage(List<Chunk> chunks, long upToId, boolean hasMore) implements NamespaceReply {}

  /** The changes up to the log entry {@code index}. They are empty if the replica does not know them all. */
  @Since(3)
  record ChangedChunks(long index, Optional<List<ChangedChunk>> changes) implements NamespaceReply {}

  /** {@code chunk} is empty if it has left the namespace. */
  @Since(3)
  record ChangedChunk(long id, Optional<Chunk> chunk) {}

  record PiecePage(List<Piece> pieces, boolean hasMore) implements NamespaceReply {}

  /**
   * The namespace in numbers.
   *
   * @param objectBytes counts shared pieces once for each object
   * @param all each chunk once
   * @param byNode only the nodes that are in a chain
   * @param byChainSize the number of chunks with this many members
   */
  record Summary(long buckets, long objects, long objectBytes, long uploads, Share all, SortedMap<String, Share> byNode,
      SortedMap<Integer, Long> byChainSize) implements NamespaceReply {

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

  @Since(6)
  record Metered(Readings readings) implements NamespaceReply {}

  record Bucket(String name, long createdMillis) implements NamespaceReply {}

  record BucketList(List<Bucket> buckets) implements NamespaceReply {}

  @Since(3)
  record Setting(Optional<BucketSetting> setting) implements NamespaceReply {}

  /** The reply to a write. */
  sealed interface Stored extends NamespaceReply {
    ObjectInfo info();

    default VersionId id() {
      return VersionId.NULL;
    }

    default Optional<Lifecycle.Expiry> expiry() {
      return Optional.empty();
    }
  }

  record Written(ObjectInfo info) implements Stored {}

  @Since(3)
  record WrittenVersion(ObjectInfo info, VersionId id, Optional<Lifecycle.Expiry> expiry) implements Stored {}

  /** {@code offset} is where the record begins. Size and ETag are those of the object just after it. */
  record Appended(long offset, long sizeBytes, String etag) implements NamespaceReply {}

  /** {@code objects} is present once the snapshot is complete. */
  record SnapshotState(long id, Optional<Long> objects) implements NamespaceReply {}

  /** The reply to deletions. */
  sealed interface Removed extends NamespaceReply {
    List<Removal> removals();
  }

  /** For each deletion, the reason why its condition does not hold. */
  record Deleted(List<Optional<Refusal>> refusals) implements Removed {
    @Override
    public List<Removal> removals() {
      return refusals.stream().map(refusal -> new Removal(refusal, Optional.empty())).toList();
    }
  }

  @Since(3)
  record Removals(List<Removal> removals) implements Removed {}

  /** {@code marker} is the delete marker that the deletion has added or destroyed. */
  @Since(3)
  record Removal(Optional<Refusal> refusal, Optional<VersionId> marker) {
    static Removal refused(Refusal refusal) {
      return new Removal(Optional.of(refusal), Optional.empty());
    }
  }

  /** {@code chunks} has only those of the first pieces. */
  record Found(StoredObject object, List<Chunk> chunks) implements NamespaceReply {}

  /** The reply to {@link NamespaceQuery.GetVersion}. */
  sealed interface Lookup extends NamespaceReply {}

  /** {@code id} is empty if the bucket has no versioning. */
  @Since(3)
  record FoundVersion(Found found, Optional<VersionId> id, Traits traits, Optional<Lifecycle.Expiry> expiry,
      PartRange parts)
      implements Lookup {
    public ObjectInfo info() {
      return found.object().info();
    }

    FoundVersion withoutTraits() {
      return new FoundVersion(found, id, Traits.NONE, expiry, parts);
    }
  }

  /** {@code count} is 0 if the object has no parts. The first one of the range begins at {@code offsetBytes}. */
  @Since(3)
  record PartRange(int count, long offsetBytes, List<PartSummary> range) {}

  @Since(3)
  record FoundMarker(VersionId id, long modifiedMillis) implements Lookup {}

  /** If {@code next} is present, the next page begins after it. */
  record ObjectPage(List<ListedObject> objects, List<String> commonPrefixes, Optional<String> next) implements NamespaceReply {}

  record ListedObject(String key, long version, long sizeBytes, long modifiedMillis, String etag) {}

  /** {@code next} is the last common prefix, or the key of the last version. */
  @Since(3)
  record VersionPage(List<ListedVersion> versions, List<String> commonPrefixes, Optional<String> next)
      implements NamespaceReply {}

  @Since(3)
  record ListedVersion(ListedObject object, VersionId id, boolean isCurrent, boolean isMarker) {
    /**
     * What a listing continues after. It is the id, except for {@link VersionId#NULL}. That id has no place once its
     * version is deleted, and another place once its version is replaced.
     */
    public VersionId place() {
      return new VersionId(object.version());
    }
  }

  @Since(3)
  record FoundUpload(UploadTraits traits) implements NamespaceReply {}

  record UploadInfo(String key, long id, long createdMillis) implements NamespaceReply {}

  /** {@code next} is the last common prefix, or the key of the last upload. */
  record UploadPage(List<UploadInfo> uploads, List<String> commonPrefixes, Optional<String> next) implements NamespaceReply {}

  record PartInfo(int number, long sizeBytes, long modifiedMillis, String etag, Optional<Checksum> checksum) implements NamespaceReply {}

  record PartPage(List<PartInfo> parts, boolean hasMore) implements NamespaceReply {}

  @Since(3)
  record BackupBegun(long index) implements NamespaceReply {}

  /** It may be empty although there is a next page. */
  @Since(3)
  record SavedPage(List<SavedRecord> records, Optional<NamespaceQuery.BackupPlace> next) implements NamespaceReply {}

  /** The bucket has this many versions of the backup. {@code missing} are some of the pieces that the next ones need. */
  @Since(3)
  record LoadState(long versions, boolean isDone, List<Piece> missing) implements NamespaceReply {}
}
