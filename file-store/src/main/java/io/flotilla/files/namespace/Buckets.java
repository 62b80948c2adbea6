package io.flotilla.files.namespace;

import io.flotilla.files.rules.BucketSetting;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The buckets. */
final class Buckets {
  private static final int BUCKET_BYTES = 24;

  record StoredBucket(long folder, long createdMillis) {}

  final Rows<StoredBucket> rows = new Rows<>(_ -> BUCKET_BYTES, _ -> Rows.NEVER);
  /** The buckets from or to which a snapshot is copying. */
  final Set<String> frozen = new HashSet<>();

  /** The buckets into which a restore is loading. */
  final Set<String> restoring = new HashSet<>();

  private final FolderIds ids;
  private final Versions versions;
  private final Settings settings;

  Buckets(FolderIds ids, Versions versions, Settings settings) {
    this.ids = ids;
    this.versions = versions;
    this.settings = settings;
  }

  NamespaceReply create(NamespaceCommand.CreateBucket create, Moment now) {
    create(create.bucket(), create.maxBuckets(), now.wallMillis());
    return new NamespaceReply.Done();
  }

  void create(String bucket, int maxBuckets, long createdMillis) {
    byte[] key = KeyBytes.of(bucket);
    if (rows.get(key).isPresent()) {
      throw Refusal.BUCKET_EXISTS.because("the bucket %s already exists", bucket);
    }
    if (rows.count() >= maxBuckets) {
      throw Refusal.TOO_MANY_BUCKETS.because("there are already %s buckets, which is the maximum", rows.count());
    }
    keep(key, new StoredBucket(ids.next(), createdMillis));
  }

  void keep(byte[] key, StoredBucket bucket) {
    rows.put(key, bucket);
    versions.meters.onBucketCreated(bucket.folder, KeyBytes.text(key));
  }

  NamespaceReply createWithLock(NamespaceCommand.CreateBucket create, Moment now) {
    NamespaceReply done = create(create, now);
    settings.put(folderOf(create.bucket()), new BucketSetting.Versioning(true));
    settings.put(folderOf(create.bucket()), new BucketSetting.ObjectLock(Optional.empty()));
    return done;
  }

  void remove(String bucket) {
    long top = folderToChange(bucket);
    if (!versions.current.isEmpty(top)) {
      throw Refusal.BUCKET_NOT_EMPTY.because("the bucket %s still has objects", bucket);
    }
    if (!versions.history.keys.isEmpty(top)) {
      throw Refusal.BUCKET_NOT_EMPTY.because("the bucket %s still has old versions or delete markers", bucket);
    }
    rows.remove(KeyBytes.of(bucket));
    settings.removeAll(top);
    versions.meters.onBucketDeleted(top);
  }

  NamespaceReply.Bucket describe(String bucket) {
    return new NamespaceReply.Bucket(bucket, existing(bucket).createdMillis);
  }

  NamespaceReply all() {
    return new NamespaceReply.BucketList(rows.allWith(KeyBytes.NONE).stream().map(row -> describe(KeyBytes.text(row.key()))).toList());
  }

  Optional<Long> findFolder(String bucket) {
    return rows.get(KeyBytes.of(bucket)).map(StoredBucket::folder);
  }

  long folderOf(String bucket) {
    return existing(bucket).folder;
  }

  long folderToChange(String bucket) {
    if (frozen.contains(bucket)) {
      throw Refusal.FROZEN.because("the bucket %s takes no changes until a snapshot is complete", bucket);
    }
    return folderToUse(bucket);
  }

  /** Otherwise a part of a bucket would pass for the whole. */
  long folderToUse(String bucket) {
    if (restoring.contains(bucket)) {
      throw Refusal.BUCKET_STATE.because("the bucket %s is closed until its restore is complete, or it is deleted", bucket);
    }
    return folderOf(bucket);
  }

  private StoredBucket existing(String bucket) {
    return rows.get(KeyBytes.of(bucket)).orElseThrow(() -> Refusal.NO_SUCH_BUCKET.because("the bucket %s does not exist", bucket));
  }

  void check(ObjectName name, Condition condition) {
    refusalOf(name, condition).ifPresent(refusal -> {
      throw refusal == Refusal.NO_SUCH_KEY ? missing(name) : refusal.because("%s does not meet the request's condition", name);
    });
  }

  /** A condition is about the current object. A delete marker counts as none. */
  Optional<Refusal> refusalOf(ObjectName name, Condition condition) {
    return switch (condition) {
      case Condition.Always _ -> Optional.empty();
      case Condition.IfAbsent _ ->
          versions.current.find(folderOf(name.bucket()), name.key()).map(_ -> Refusal.CONDITION_FAILED);
      case Condition.IfPresent _ -> refusalUnless(name, _ -> true);
      case Condition.IfMatch(var etags) -> refusalUnless(name, info -> etags.contains(info.etag()));
      case Condition.Guarded(var guard, long version, var inner) ->
          refusalUnless(guard, info -> info.version() == version).map(_ -> Refusal.GUARD_CHANGED).or(() -> refusalOf(name, inner));
    };
  }

  /** Does not throw for a missing bucket, because earlier deletions of the same command may have taken effect. */
  private Optional<Refusal> refusalUnless(ObjectName name, Predicate<ObjectInfo> holds) {
    Optional<ObjectInfo> current =
        findFolder(name.bucket()).flatMap(top -> versions.current.find(top, name.key())).map(Version.StoredVersion::info);
    return current.isEmpty() ? Optional.of(Refusal.NO_SUCH_KEY) : current.filter(holds.negate()).map(_ -> Refusal.CONDITION_FAILED);
  }

  /** Old versions count too. Otherwise the versions of two keys would mix. */
  void checkNewFolder(ObjectName folder) {
    long top = folderToChange(folder.bucket());
    if (versions.current.folder(top, folder.key()).isPresent()) {
      throw Refusal.FOLDER_EXISTS.because("%s already has objects", folder);
    }
    if (versions.history.keys.folder(top, folder.key()).isPresent()) {
      throw Refusal.FOLDER_EXISTS.because("%s already has old versions or delete markers", folder);
    }
  }

  static StoreException missing(ObjectName name) {
    return Refusal.NO_SUCH_KEY.because("%s does not exist", name);
  }
}
