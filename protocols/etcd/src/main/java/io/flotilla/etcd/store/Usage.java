package io.flotilla.etcd.store;

/**
 * How much the store has. Sizes count the bytes of keys and values.
 *
 * @param liveBytes of the current versions
 * @param storedBytes of all versions that have not been swept
 */
public record Usage(long keys, long liveBytes, long storedBytes) {
  static final Usage NONE = new Usage(0, 0, 0);

  Usage with(Entry entry, Entry previous) {
    return new Usage(keys + countOf(entry) - countOf(previous),
        liveBytes + countOf(entry) * entry.dataBytes() - countOf(previous) * previous.dataBytes(),
        storedBytes + entry.dataBytes());
  }

  Usage without(long sweptBytes) {
    return new Usage(keys, liveBytes, storedBytes - sweptBytes);
  }

  private static int countOf(Entry entry) {
    return entry.exists() ? 1 : 0;
  }
}
