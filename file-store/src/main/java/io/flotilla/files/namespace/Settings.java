package io.flotilla.files.namespace;

import io.flotilla.codec.RecordCodec;
import io.flotilla.files.rules.BucketSetting;
import io.flotilla.files.rules.BucketSetting.SettingKind;
import io.flotilla.files.rules.Lifecycle;
import io.flotilla.files.rules.PublicAccess;
import io.flotilla.files.rules.Traits;
import java.util.List;
import java.util.Optional;

/** The settings of buckets, by the ids of their top folders. */
final class Settings {
  /** Decoded, a setting takes several times the memory of its bytes. */
  private static final int HEAP_PER_BYTE = 6;
  private static final RecordCodec<BucketSetting> CODEC = RecordCodec.of(BucketSetting.class);

  final Rows<BucketSetting> rows =
      new Rows<>(setting -> (long) HEAP_PER_BYTE * CODEC.encode(setting).length, _ -> Rows.NEVER);

  void put(long top, BucketSetting setting) {
    if (setting instanceof BucketSetting.ObjectLock && !isVersioningEnabled(top)) {
      throw Refusal.BUCKET_STATE.because("object lock needs a bucket whose versioning is enabled");
    }
    if (setting.equals(new BucketSetting.Versioning(false)) && objectLock(top).isPresent()) {
      throw Refusal.BUCKET_STATE.because("a bucket with object lock cannot suspend its versioning");
    }
    load(top, setting);
  }

  /** For the settings of a backup, which fit together. */
  void load(long top, BucketSetting setting) {
    rows.put(keyOf(top, setting.kind()), setting);
  }

  List<BucketSetting> allOf(long top) {
    return rows.allWith(KeyBytes.of(top)).stream().map(Rows.Row::value).toList();
  }

  void remove(long top, SettingKind kind) {
    if (kind == SettingKind.VERSIONING || kind == SettingKind.OBJECT_LOCK) {
      throw Refusal.BUCKET_STATE.because("a bucket keeps its versioning and its object lock for life");
    }
    rows.remove(keyOf(top, kind));
  }

  void removeAll(long top) {
    rows.allWith(KeyBytes.of(top)).forEach(row -> rows.remove(row.key()));
  }

  Optional<BucketSetting> find(long top, SettingKind kind) {
    return rows.count() == 0 ? Optional.empty() : rows.get(keyOf(top, kind));
  }

  Optional<BucketSetting.Versioning> versioning(long top) {
    return find(top, SettingKind.VERSIONING).map(BucketSetting.Versioning.class::cast);
  }

  boolean isVersioningEnabled(long top) {
    return versioning(top).filter(BucketSetting.Versioning::isEnabled).isPresent();
  }

  Optional<BucketSetting.ObjectLock> objectLock(long top) {
    return find(top, SettingKind.OBJECT_LOCK).map(BucketSetting.ObjectLock.class::cast);
  }

  Optional<Lifecycle> lifecycle(long top) {
    return find(top, SettingKind.LIFECYCLE).map(Lifecycle.class::cast);
  }

  Optional<PublicAccess> publicAccess(long top) {
    return find(top, SettingKind.PUBLIC_ACCESS).map(PublicAccess.class::cast);
  }

  /** Refuses a retention or a legal hold in a bucket that would not obey it. */
  void checkLockable(long top, Traits traits) {
    if (traits.needsObjectLock() && objectLock(top).isEmpty()) {
      throw Refusal.NO_OBJECT_LOCK.because("the bucket has no object lock");
    }
  }

  /** For the calls that change an object in its place, which would lose a version. */
  void refuseIfVersioned(long top, String call) {
    if (versioning(top).isPresent()) {
      throw Refusal.VERSIONED.because("%s is not possible in a bucket with versioning", call);
    }
  }

  private static byte[] keyOf(long top, SettingKind kind) {
    return KeyBytes.join(KeyBytes.of(top), KeyBytes.of(kind.name()));
  }
}
