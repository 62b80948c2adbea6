package io.flotilla.files.rules;

import io.flotilla.codec.Since;
import java.util.Optional;
import java.util.SortedMap;

/** One part of a bucket's configuration. A bucket has at most one of each kind. */
public sealed interface BucketSetting permits BucketSetting.BucketTags, BucketSetting.Versioning, BucketSetting.ObjectLock,
    Cors, PublicAccess, Lifecycle {
  enum SettingKind { TAGS, VERSIONING, OBJECT_LOCK, CORS, PUBLIC_ACCESS, LIFECYCLE }

  @Since(3)
  record BucketTags(SortedMap<String, String> tags) implements BucketSetting {}

  /** A bucket keeps this setting for life. While it is not enabled, a write replaces the version without an id. */
  @Since(3)
  record Versioning(boolean isEnabled) implements BucketSetting {}

  /** A bucket keeps this setting for life, and its versioning stays enabled. */
  @Since(3)
  record ObjectLock(Optional<DefaultRetention> byDefault) implements BucketSetting {}

  default SettingKind kind() {
    return switch (this) {
      case BucketTags _   -> SettingKind.TAGS;
      case Versioning _   -> SettingKind.VERSIONING;
      case ObjectLock _   -> SettingKind.OBJECT_LOCK;
      case Cors _         -> SettingKind.CORS;
      case PublicAccess _ -> SettingKind.PUBLIC_ACCESS;
      case Lifecycle _    -> SettingKind.LIFECYCLE;
    };
  }
}
