package io.flotilla.files.namespace;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import io.flotilla.files.rules.BucketSetting;
import io.flotilla.files.rules.VersionId;
import java.util.List;
import java.util.Optional;

/** The questions to the namespace. A page may have fewer items than were asked for, so that it fits into a message. */
public sealed interface NamespaceQuery {
  RecordCodec<NamespaceQuery> CODEC = RecordCodec.of(NamespaceQuery.class);

  record GetNodes() implements NamespaceQuery {}

  /** The {@code lost} nodes do not count for the size of a chain. */
  record Summarize(List<String> lost) implements NamespaceQuery {
    public Summarize() {
      this(List.of());
    }
  }

  record GetChunk(long id) implements NamespaceQuery {}

  record ListChunks(long afterId) implements NamespaceQuery {}

  @Since(3)
  record ListChangedChunks(long afterIndex) implements NamespaceQuery {}

  /** The live pieces of a chunk, whether named or pinned. */
  record ListPieces(long chunk, int fromOffset) implements NamespaceQuery {}

  record GetSnapshot(long id) implements NamespaceQuery {}

  @Since(6)
  record GetMeters() implements NamespaceQuery {}

  record ListBuckets() implements NamespaceQuery {}

  record GetBucket(String bucket) implements NamespaceQuery {}

  @Since(3)
  record GetSetting(String bucket, BucketSetting.SettingKind kind) implements NamespaceQuery {}

  record GetObject(ObjectName name) implements NamespaceQuery {}

  /** Without an id, the current version. The reply has a range of its parts. */
  @Since(3)
  record GetVersion(ObjectName name, Optional<VersionId> id, int skippedParts, int maxParts) implements NamespaceQuery {
    public GetVersion(ObjectName name, Optional<VersionId> id) {
      this(name, id, 0, 0);
    }
  }

  record ListObjects(Listing listing) implements NamespaceQuery {}

  /** With {@code afterId}, the page begins with the older versions of the key {@code listing.after}. */
  @Since(3)
  record ListVersions(Listing listing, Optional<VersionId> afterId) implements NamespaceQuery {}

  /** The keys after this one of which a version has one of the pieces. */
  record ListOwners(String bucket, String after, List<Piece> pieces) implements NamespaceQuery {}

  /** With {@code afterId}, the page begins with the later uploads of the key {@code listing.after}. */
  record ListUploads(Listing listing, Optional<Long> afterId) implements NamespaceQuery {}

  record ListParts(ObjectName name, long uploadId, int afterNumber, int maxItems) implements NamespaceQuery {}

  @Since(3)
  record GetUpload(ObjectName name, long uploadId) implements NamespaceQuery {}

  /** A page of the view that the entry with this index has kept. */
  @Since(3)
  record ReadBackup(long index, BackupPlace place) implements NamespaceQuery {}

  /** Where a page of a backup begins. Without a bucket, it lies among the pieces. */
  @Since(3)
  record BackupPlace(String bucket, byte[] from) {
    public static final BackupPlace START = new BackupPlace("", KeyBytes.NONE);
  }

  /** Refused, unless the bucket's policy makes the query public. */
  @Since(3)
  record AsStranger(NamespaceQuery query) implements NamespaceQuery {}
}
