package io.flotilla.etcd.store;

/**
 * One version of a key.
 *
 * @param position that of the change which wrote it
 * @param value empty unless a query has asked for it
 */
public record Entry(byte[] key, Position position, Version version, byte[] value) {
  static final byte[] NO_VALUE = {};

  /** The numbers of an entry in a message, and its objects in the heap. */
  private static final int OVERHEAD_BYTES = 64;

  Entry(byte[] key, Position position, Version version) {
    this(key, position, version, NO_VALUE);
  }

  /** Stands for a key that has no version. */
  static Entry absent(byte[] key) {
    return new Entry(key, Position.startOf(0), Version.DELETED);
  }

  public boolean exists() {
    return version.exists();
  }

  public long modRevision() {
    return position.revision();
  }

  public Entry withoutValue() {
    return new Entry(key, position, version);
  }

  /** The bytes of the key and of its stored value. */
  long dataBytes() {
    return (long) key.length + version.valueBytes();
  }

  /** The memory that the entry takes now. */
  public long heldBytes() {
    return sizeBytes(false) + value.length;
  }

  /** The size that the entry will have in a page. */
  long sizeBytes(boolean withValue) {
    return OVERHEAD_BYTES + (withValue ? dataBytes() : key.length);
  }
}
