package io.flotilla.files.namespace;

import io.flotilla.files.namespace.History.KeptVersion;
import io.flotilla.files.namespace.Version.DeleteMarker;
import io.flotilla.files.namespace.Version.StoredVersion;
import io.flotilla.files.rules.BucketSetting;
import io.flotilla.files.rules.RetentionPeriod;
import io.flotilla.files.rules.Traits;
import io.flotilla.files.rules.VersionId;
import io.flotilla.raft.machine.meter.Amount;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All versions of all keys. Each method takes the top folder of a bucket. Two rules hold:
 *
 * <ol>
 *   <li>A current version that is an object is in {@link #current}. All other versions are in the {@link #history}.
 *   <li>A bucket with locks has its versioning enabled. Once it is open, only {@link #remove} destroys a version, and it
 *       checks the lock.
 * </ol>
 */
final class Versions {
  /** A version in a walk over a bucket. Positions are ordered by key, and then from the newest to the oldest version. */
  record Placed(String key, KeptVersion kept) {
    byte[] position() {
      return positionOf(key, kept.version().sequence());
    }
  }

  final Names<StoredVersion> current;
  final History history;
  final BucketMeters meters;
  /** The number and the size of the current objects. */
  long objects;
  long objectBytes;

  private final Chunks chunks;
  private final Settings settings;

  Versions(RowStore store, FolderIds ids, Chunks chunks, Settings settings, BucketMeters meters) {
    this.current = new Names<>(store, 'n', 'f', ids, StoredVersion::encode, StoredVersion::decode);
    this.history = new History(store, ids, meters);
    this.meters = meters;
    this.chunks = chunks;
    this.settings = settings;
  }

  // Changes

  /** A new version as the bucket's settings want it. */
  StoredVersion newVersion(long top, StoredObject object, Traits traits, List<PartSummary> parts, Moment now) {
    Optional<RetentionPeriod> retention = traits.retention().or(() -> settings.objectLock(top)
        .flatMap(BucketSetting.ObjectLock::byDefault).map(rule -> rule.from(now.wallMillis())));
    return new StoredVersion(object, settings.isVersioningEnabled(top), traits.withRetention(retention), parts, 0);
  }

  /** An alarm has no clock of its own, so it must wait for the calendar. */
  boolean canBeginRetention(long top, Moment now) {
    return now.wallMillis() != Calendar.UNKNOWN || settings.objectLock(top).isEmpty();
  }

  /** Makes this the current version. Its pieces must already have their names. */
  void put(long top, String key, StoredVersion version, Moment now) {
    retire(top, key, setCurrent(top, key, version), now);
  }

  /** Returns the marker, unless the bucket has no versioning. */
  Optional<DeleteMarker> delete(long top, String key, Moment now) {
    retire(top, key, removeCurrent(top, key), now);
    Optional<DeleteMarker> marker =
        settings.versioning(top).map(versioning -> new DeleteMarker(now.index(), versioning.isEnabled(), now.wallMillis()));
    marker.ifPresent(added -> history.put(top, key, KeptVersion.current(added)));
    return marker;
  }

  /** Makes room for a newer version. If that gets no id, it replaces the version without one. */
  private void retire(long top, String key, Optional<StoredVersion> former, Moment now) {
    boolean keepsAll = settings.isVersioningEnabled(top);
    if (settings.versioning(top).isPresent()) {
      history.newest(top, key).filter(KeptVersion::isCurrent)
          .ifPresent(marker -> history.put(top, key, marker.replacedAt(now)));
      if (!keepsAll) {
        history.find(top, key, VersionId.NULL).ifPresent(old -> destroy(top, key, old, now));
      }
    }
    former.ifPresent(object -> {
      if (keepsAll || object.hasId()) {
        history.put(top, key, KeptVersion.current(object).replacedAt(now));
      } else {
        chunks.unname(object.pieces(), now);
      }
    });
  }

  /** Destroys the version, and makes the next one current if needed. Returns false if a lock forbids that. */
  boolean remove(long top, String key, KeptVersion kept, boolean bypassesGovernance, Moment now) {
    if (kept.version() instanceof StoredVersion object && object.traits().isLocked(now.dateMillis(), bypassesGovernance)) {
      return false;
    }
    removeDespiteLock(top, key, kept, now);
    return true;
  }

  /** For the copies of an unfinished restore, which clients have never been promised. */
  void removeDespiteLock(long top, String key, KeptVersion kept, Moment now) {
    destroy(top, key, kept, now);
    if (kept.isCurrent()) {
      history.newest(top, key).ifPresent(next -> makeCurrent(top, key, next.version()));
    }
  }

  private void destroy(long top, String key, KeptVersion kept, Moment now) {
    if (isCurrentObject(kept)) {
      removeCurrent(top, key);
    } else {
      history.remove(top, key, kept.version());
    }
    chunks.unname(kept.version().pieces(), now);
  }

  private void makeCurrent(long top, String key, Version version) {
    switch (version) {
      case DeleteMarker marker -> history.put(top, key, KeptVersion.current(marker));
      case StoredVersion object -> {
        history.remove(top, key, object);
        setCurrent(top, key, object);
      }
    }
  }

  /** Stores the same version with other traits. */
  void amend(long top, String key, KeptVersion kept, StoredVersion amended) {
    if (kept.isCurrent()) {
      setCurrent(top, key, amended);
    } else {
      history.put(top, key, new KeptVersion(amended, kept.replacedMillis()));
    }
  }

  /** Changes only the tree of current objects. Returns the object that had the name. */
  Optional<StoredVersion> setCurrent(long top, String key, StoredVersion object) {
    objects++;
    objectBytes += object.info().sizeBytes();
    meters.onVersion(top, key, object, 1);
    return current.put(top, key, object).map(former -> discount(top, key, former));
  }

  /** Adds current objects of one folder, whose names must be new. */
  void addSiblings(long top, List<Rows.Row<StoredVersion>> siblings) {
    objects += siblings.size();
    siblings.forEach(row -> objectBytes += row.value().info().sizeBytes());
    current.addSiblings(top, siblings);
  }

  Optional<StoredVersion> removeCurrent(long top, String key) {
    return current.remove(top, key).map(former -> discount(top, key, former));
  }

  private StoredVersion discount(long top, String key, StoredVersion object) {
    meters.onVersion(top, key, object, -1);
    objects--;
    objectBytes -= object.info().sizeBytes();
    return object;
  }

  private static boolean isCurrentObject(KeptVersion kept) {
    return kept.isCurrent() && kept.version() instanceof StoredVersion;
  }

  // Reads

  /** Without an id, the current version. */
  Optional<KeptVersion> find(long top, String key, Optional<VersionId> id) {
    Optional<KeptVersion> object = current.find(top, key).map(KeptVersion::current);
    if (id.isEmpty()) {
      return object.or(() -> history.newest(top, key));
    }
    return object.filter(kept -> kept.version().id().equals(id.get())).or(() -> history.find(top, key, id.get()));
  }

  /** What a new version of this key frees. */
  Amount destroyedByNext(long top, String key) {
    if (settings.isVersioningEnabled(top)) {
      return Amount.NONE;
    }
    return find(top, key, Optional.of(VersionId.NULL)).map(kept -> new Amount(BucketMeters.bytesOf(kept.version()), 1)).orElse(Amount.NONE);
  }

  Optional<KeptVersion> withSequence(long top, String key, long sequence) {
    return current.find(top, key).filter(object -> object.sequence() == sequence).map(KeptVersion::current)
        .or(() -> history.withSequence(top, key, sequence));
  }

  /** No key has the byte 0. */
  static byte[] positionOf(String key, long sequence) {
    return KeyBytes.join(KeyBytes.after(KeyBytes.of(key)), History.descending(sequence));
  }

  /** The first version whose position is not below these bytes. */
  Optional<Placed> ceiling(long top, byte[] from) {
    int end = KeyBytes.indexOfZero(from);
    if (end < 0) {
      return firstKey(top, from).flatMap(key -> newest(top, key, KeyBytes.NONE));
    }
    byte[] key = Arrays.copyOf(from, end);
    return newest(top, key, Arrays.copyOfRange(from, end + 1, from.length))
        .or(() -> firstKey(top, KeyBytes.after(key)).flatMap(next -> newest(top, next, KeyBytes.NONE)));
  }

  private Optional<byte[]> firstKey(long top, byte[] from) {
    return Stream.of(current, history.keys).flatMap(names -> names.ceiling(top, from).stream()).map(Rows.Row::key)
        .min(Arrays::compareUnsigned);
  }

  private Optional<Placed> newest(long top, byte[] keyBytes, byte[] from) {
    String key = KeyBytes.text(keyBytes);
    return current.find(top, key).filter(object -> Arrays.compareUnsigned(History.descending(object.sequence()), from) >= 0)
        .map(KeptVersion::current).or(() -> history.newest(top, key, from, 1).stream().findFirst())
        .map(kept -> new Placed(key, kept));
  }
}
