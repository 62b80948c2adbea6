package io.flotilla.http.files;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.rules.BucketSetting;
import io.flotilla.files.rules.BucketSetting.SettingKind;
import io.flotilla.files.rules.DefaultRetention;
import io.flotilla.files.rules.PublicAccess;
import java.util.Optional;

/** The bucket settings that the console shows. The policy is left out, because it can contain keys that the caller may not read. */
record BucketSettingsJson(String versioning, boolean publicRead, boolean objectLock, Optional<RetentionJson> defaultRetention) {
  record RetentionJson(String mode, int days, int years) {
    static RetentionJson of(DefaultRetention retention) {
      return new RetentionJson(retention.mode().name(), retention.days(), retention.years());
    }
  }

  static BucketSettingsJson read(ObjectStore store, String bucket) {
    boolean isPublic = store.settings().find(bucket, SettingKind.PUBLIC_ACCESS, PublicAccess.class)
        .filter(access -> !access.keys().isEmpty() || !access.prefixes().isEmpty()).isPresent();
    Optional<BucketSetting.ObjectLock> lock = store.settings().find(bucket, SettingKind.OBJECT_LOCK, BucketSetting.ObjectLock.class);
    return new BucketSettingsJson(versioningOf(store, bucket), isPublic, lock.isPresent(),
        lock.flatMap(BucketSetting.ObjectLock::byDefault).map(RetentionJson::of));
  }

  private static String versioningOf(ObjectStore store, String bucket) {
    return store.settings().find(bucket, SettingKind.VERSIONING, BucketSetting.Versioning.class)
        .map(versioning -> versioning.isEnabled() ? "enabled" : "suspended").orElse("off");
  }
}
