package io.flotilla.files.namespace;

import io.flotilla.cluster.quota.QuotaUse;
import io.flotilla.codec.Since;
import io.flotilla.files.rules.BucketSetting;
import io.flotilla.files.rules.Traits;
import io.flotilla.files.rules.VersionId;
import io.flotilla.raft.machine.meter.MeterCommand;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;

/** The changes of the namespace. Sessions around the namespace apply each only once, but it may arrive late. */
public sealed interface NamespaceCommand {

  /** A full namespace still takes these commands, because they free space or keep the stored bytes safe. */
  sealed interface Reclaiming extends NamespaceCommand {}

  /** Records a node's chunk port. The first one also gives the namespace its id. */
  record Announce(Announcement node, UUID tableIdIfFirst) implements Reclaiming {}

  /** See {@link Calendar}. {@code removed} are the announced nodes that have left the cluster. */
  @Since(3)
  record ReportClock(String node, long wallMillis, List<String> removed) implements Reclaiming {}

  /** Creates an open chunk, with an id that is never used again. */
  record Open(long seed, List<String> chain) implements NamespaceCommand {}

  /** Keeps these chunks open and these pieces live. It skips those that have ended. */
  record Hold(List<Long> chunks, List<Piece> pieces) implements Reclaiming {}

  /** Always raises the epoch, so that no earlier {@link Join} can succeed afterwards. */
  record Seal(long chunk) implements Reclaiming {}

  /** Only in this epoch: adds the node. If the chain then has more than {@code chainSize} members, {@code replaced} leaves it. */
  record Join(long chunk, long epoch, String node, Optional<String> replaced, int chainSize) implements Reclaiming {}

  /**
   * The alarm. It ends pins, seals open chunks whose pin has ended, aborts old uploads, and continues snapshots and
   * passes.
   */
  record Expire() implements Reclaiming {}

  @Since(6)
  record ChangeMeters(MeterCommand command) implements Reclaiming {}

  record CreateBucket(String bucket, int maxBuckets) implements NamespaceCommand {
    public CreateBucket {
      ObjectName.checkBucket(bucket);
    }
  }

  /** The new bucket has versioning and object lock. */
  @Since(3)
  record CreateLockBucket(CreateBucket create) implements NamespaceCommand {}

  /** Replaces the setting of this kind. */
  @Since(3)
  record Configure(String bucket, BucketSetting setting) implements NamespaceCommand {}

  @Since(3)
  record Unconfigure(String bucket, BucketSetting.SettingKind kind) implements Reclaiming {}

  /** Also aborts the bucket's uploads. */
  record DeleteBucket(String bucket) implements Reclaiming {}

  record Put(ObjectName name, Content content, SortedMap<String, String> headers, Condition condition) implements NamespaceCommand {}

  /** The target shares the pieces of the source, which must still have this version and ETag. */
  record Copy(ObjectName source, long sourceVersion, String sourceEtag, ObjectName target, SortedMap<String, String> headers,
      Condition condition) implements NamespaceCommand {}

  @Since(3)
  record PutWithTraits(Put put, Traits traits) implements NamespaceCommand {}

  /** With {@code isOfAnyVersion}, the source need not be the current version. */
  @Since(3)
  record CopyWithTraits(Copy copy, boolean isOfAnyVersion, Traits traits) implements NamespaceCommand {}

  /** Copies any version, but only while the target's bucket has versioning enabled. So it destroys no version. */
  @Since(4)
  record RestoreVersion(Copy copy, SortedMap<String, String> tags) implements NamespaceCommand {}

  /** Without an id, it changes the current version. */
  @Since(3)
  record Amend(ObjectName name, Optional<VersionId> id, Amendment amendment) implements NamespaceCommand {}

  /** In a bucket with versioning, each deletion adds a marker. */
  record Delete(List<Deletion> deletions) implements Reclaiming {}

  record Deletion(ObjectName name, Condition condition) {}

  @Since(3)
  record DeleteVersions(List<VersionDeletion> deletions, boolean bypassesGovernance) implements Reclaiming {}

  /** With an id, it destroys that version. The condition is about the current one in any case. */
  @Since(3)
  record VersionDeletion(Deletion deletion, Optional<VersionId> id) {}

  record CreateUpload(ObjectName name, SortedMap<String, String> headers, Duration lifetime) implements NamespaceCommand {}

  @Since(3)
  record UploadWithTraits(CreateUpload create, UploadTraits traits) implements NamespaceCommand {}

  record PutPart(ObjectName name, long uploadId, int number, Content content) implements NamespaceCommand {}

  /** {@code etag} is computed from those of the parts, so it also identifies a repetition. */
  record CompleteUpload(ObjectName name, long uploadId, List<PartTag> parts, String etag, Condition condition, UploadLimits limits)
      implements NamespaceCommand {}

  /** The sender has computed the checksum from those of the parts. */
  @Since(3)
  record CompleteWithChecksum(CompleteUpload complete, Checksum checksum) implements NamespaceCommand {}

  record PartTag(int number, String etag) {}

  /** {@code repeatableFor} is how long a repeated completion succeeds. */
  record UploadLimits(long minPartBytes, long maxObjectBytes, int maxPieces, Duration repeatableFor) {}

  record AbortUpload(ObjectName name, long uploadId) implements Reclaiming {}

  /** Follows a return to copies of the data folders. The ids of later versions and uploads are above this index. */
  @Since(8)
  record RaiseIndex(long index) implements Reclaiming {}

  /** Sets the pin of a backup, and keeps a view of this moment. It replaces a backup with the same id. */
  @Since(3)
  record BeginBackup(UUID id, Duration lifetime) implements Reclaiming {}

  @Since(3)
  record RenewBackup(UUID id, Duration lifetime) implements Reclaiming {}

  @Since(3)
  record DropBackupView(long index) implements Reclaiming {}

  @Since(3)
  record EndBackup(UUID id) implements Reclaiming {}

  /**
   * Creates the bucket if needed, and adds the versions if it has exactly {@code after} of this backup. See
   * {@link BucketLoads}.
   *
   * @param firstIndex later versions get at least this number
   */
  @Since(3)
  record LoadVersions(UUID backup, SavedRecord.SavedBucket bucket, long after, List<SavedRecord.SavedVersion> versions,
      boolean isLast, long firstIndex, int maxBuckets) implements NamespaceCommand {
    public LoadVersions {
      versions.forEach(saved -> {
        var _ = new ObjectName(bucket.name(), saved.key());
      });
    }
  }

  /** These pieces have the bytes that the backup's versions know as {@code former}. */
  @Since(3)
  record LoadPiece(UUID backup, Piece former, List<Piece> pieces) implements NamespaceCommand {}

  /**
   * Applies the command, unless the namespace knows the outcome of its call.
   *
   * @param retention empty if this attempt leaves no outcome
   */
  @Since(3)
  record Attempted(Attempt attempt, Optional<Retention> retention, NamespaceCommand command) implements NamespaceCommand {
    public Attempted {
      if (command instanceof Attempted) {
        throw new IllegalArgumentException("a command has at most one attempt");
      }
    }
  }

  /**
   * The command of a caller without the permission admin. See {@link LockRights}.
   *
   * @param complianceLimit how far from now the caller may set a retention in the mode COMPLIANCE
   */
  @Since(4)
  record WithoutAdmin(Duration complianceLimit, NamespaceCommand command) implements NamespaceCommand {
    public WithoutAdmin {
      if (command instanceof Attempted || command instanceof WithoutAdmin) {
        throw new IllegalArgumentException("WithoutAdmin must be directly around its command");
      }
    }
  }

  /**
   * Applies the command only if the difference that it makes fits into this quota. A node sends it for a command that would not
   * fit if it replaced and repeated nothing. See {@link Room}.
   */
  @Since(7)
  record WithinQuota(QuotaUse quota, NamespaceCommand command) implements NamespaceCommand {}

  /** Beyond {@code maxOutcomes}, the oldest outcomes end early. */
  @Since(3)
  record Retention(Duration lifetime, int maxOutcomes) {}

  /** With a stamp, the command succeeds at most once, even if its client repeats it through another node. */
  sealed interface Repeatable extends NamespaceCommand {
    Optional<Stamp> stamp();
  }

  /** Creates the object with these headers if needed. With an {@code offset}, the object must have exactly that size. */
  record Append(ObjectName name, Content content, SortedMap<String, String> headers, Condition condition, Optional<Long> offset,
      AppendLimits limits, Optional<Stamp> stamp) implements Repeatable {}

  record AppendLimits(int maxAppends, long maxObjectBytes, int maxPieces) {}

  /** Moves a whole folder if both keys end with a slash. The conditions are about the objects with exactly these keys. */
  record Rename(ObjectName source, Condition ofSource, ObjectName target, Condition ofTarget, Optional<Stamp> stamp)
      implements Repeatable {}

  /** The target is a folder that does not exist yet. It may lie within the source. */
  record BeginSnapshot(FolderName source, ObjectName target, SnapshotLimits limits, Optional<Stamp> stamp) implements Repeatable {}

  record SnapshotLimits(int namesPerStep, long maxTableBytes, Duration outcomeKeptFor) {
    public SnapshotLimits {
      namesPerStep = Math.max(1, namesPerStep);
    }
  }
}
