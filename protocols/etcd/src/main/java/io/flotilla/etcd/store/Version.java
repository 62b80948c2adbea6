package io.flotilla.etcd.store;

/**
 * What the index has of one change of a key.
 *
 * @param number 1 when the key is created, and 0 for a deletion
 * @param lease 0 if the key has none
 */
public record Version(long createRevision, long number, long lease, int valueBytes) {
  public static final Version DELETED = new Version(0, 0, 0, 0);

  public boolean exists() {
    return number > 0;
  }
}
