package io.flotilla.files.namespace;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import io.flotilla.files.rules.BucketSetting;
import io.flotilla.files.rules.Lifecycle;
import io.flotilla.files.rules.LifecycleRule;
import io.flotilla.files.rules.PublicAccess;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a backup has of the namespace: first all pieces in the order of their places, and then each bucket with its
 * versions. Those are ordered by key, and then from the newest to the oldest.
 */
public sealed interface SavedRecord {
  RecordCodec<SavedRecord> CODEC = RecordCodec.of(SavedRecord.class);

  /** A namespace gives out the ids of chunks again if it is new or an old copy. The chunk's seed tells them apart. */
  @Since(3)
  record SavedPiece(Piece piece, long seed) implements SavedRecord {}

  /** A restore may give it another {@code name}. {@code formerName} is that in the backup. */
  @Since(3)
  record SavedBucket(String name, String formerName, long createdMillis, List<BucketSetting> settings)
      implements SavedRecord {
    public SavedBucket {
      ObjectName.checkBucket(name);
    }

    /** A bucket with a new name gets no policy, because the policy has made only the former name public. */
    public SavedBucket named(String other) {
      return new SavedBucket(other, formerName, createdMillis,
          other.equals(formerName) ? settings : settings.stream().filter(setting -> !(setting instanceof PublicAccess)).toList());
    }

    public SavedBucket withRulesDisabled() {
      return new SavedBucket(name, formerName, createdMillis,
          settings.stream().map(setting -> setting instanceof Lifecycle rules ? rules.disabled() : setting).toList());
    }

    /** The ids of its enabled lifecycle rules. */
    public List<String> enabledRules() {
      return settings.stream().flatMap(setting -> setting instanceof Lifecycle all ? all.rules().stream() : Stream.empty())
          .filter(LifecycleRule::isEnabled).map(LifecycleRule::id).toList();
    }

    public boolean isPublic() {
      return settings.stream().anyMatch(PublicAccess.class::isInstance);
    }

    public boolean hasVersioning() {
      return settings.stream().anyMatch(BucketSetting.Versioning.class::isInstance);
    }
  }

  /** {@code replacedMillis} is empty for the current version. */
  @Since(3)
  record SavedVersion(String key, Version version, Optional<Long> replacedMillis) implements SavedRecord {
    public List<Piece> pieces() {
      return version.pieces();
    }

    /** The same bytes in other pieces. */
    public SavedVersion withPieces(List<Piece> others) {
      return version instanceof Version.StoredVersion stored
          ? new SavedVersion(key, stored.withPieces(others), replacedMillis)
          : this;
    }

    /** Takes the place of a version whose bytes are lost. Otherwise an older version would pass as the current one. */
    public SavedVersion asMarker() {
      return new SavedVersion(key, new Version.DeleteMarker(version.sequence(), version.hasId(), version.modifiedMillis()),
          replacedMillis);
    }
  }
}
