package io.flotilla.files.namespace;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import io.flotilla.files.rules.Traits;
import io.flotilla.files.rules.VersionId;
import java.util.Arrays;
import java.util.List;

/** One version of a key: an object, or the marker of a deletion. */
public sealed interface Version {
  /** Higher for each later version of the key. */
  long sequence();

  /** Whether it was written while versioning was enabled. */
  boolean hasId();

  long modifiedMillis();

  default VersionId id() {
    return hasId() ? new VersionId(sequence()) : VersionId.NULL;
  }

  /** Lifecycle rules count its days from here. */
  default long createdMillis() {
    return Math.max(modifiedMillis(), this instanceof StoredVersion stored ? stored.copiedMillis : 0);
  }

  default List<Piece> pieces() {
    return this instanceof StoredVersion stored ? stored.object.pieces() : List.of();
  }

  @Since(3)
  record DeleteMarker(long sequence, boolean hasId, long modifiedMillis) implements Version {}

  /**
   * An object.
   *
   * @param parts empty unless the object was uploaded in parts
   * @param copiedMillis when a snapshot created it, or 0. Otherwise a lifecycle rule could end a new snapshot of old
   *     objects
   */
  @Since(3)
  record StoredVersion(StoredObject object, boolean hasId, Traits traits, List<PartSummary> parts, long copiedMillis)
      implements Version {
    private static final RecordCodec<StoredVersion> CODEC = RecordCodec.of(StoredVersion.class);
    /** No {@link StoredObject} begins with this byte, which would be the version -1. */
    private static final byte[] TAG = {1};

    static StoredVersion plain(StoredObject object) {
      return new StoredVersion(object, false, Traits.NONE, List.of(), 0);
    }

    static StoredVersion decode(byte[] entry) {
      return KeyBytes.startsWith(entry, TAG) ? CODEC.decodeTrusted(Arrays.copyOfRange(entry, TAG.length, entry.length))
          : plain(StoredObject.CODEC.decodeTrusted(entry));
    }

    /** A plain object has the bytes that level 2 knows. */
    byte[] encode() {
      boolean isPlain = !hasId && copiedMillis == 0 && parts.isEmpty() && traits.equals(Traits.NONE);
      return isPlain ? StoredObject.CODEC.encode(object) : KeyBytes.join(TAG, CODEC.encode(this));
    }

    ObjectInfo info() {
      return object.info();
    }

    @Override
    public long sequence() {
      return info().version();
    }

    @Override
    public long modifiedMillis() {
      return info().modifiedMillis();
    }

    StoredVersion withTraits(Traits next) {
      return new StoredVersion(object, hasId, next, parts, copiedMillis);
    }

    StoredVersion withPieces(List<Piece> others) {
      return new StoredVersion(new StoredObject(info(), others, object.appends()), hasId, traits, parts, copiedMillis);
    }

    StoredVersion copiedAt(long wallMillis) {
      return new StoredVersion(object, hasId, traits, parts, wallMillis);
    }
  }
}
