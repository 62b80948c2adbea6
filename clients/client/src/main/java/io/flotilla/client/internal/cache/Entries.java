package io.flotilla.client.internal.cache;

import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;

/** What was read during one hold. If it grows too large, the oldest entries go. Thread-safe, and a read takes no lock. */
final class Entries<V> {
  /** The objects around a key and its value. */
  private static final long ENTRY_BYTES = 200;

  private record Size(String key, long bytes) {}

  private final long maxBytes;
  private final Map<String, V> values = new ConcurrentHashMap<>();
  private final Queue<Size> oldestFirst = new ArrayDeque<>();
  private long bytes;

  Entries(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Null if there is no entry. */
  V get(String key) {
    return values.get(key);
  }

  /** A key does not change during a hold, so an entry is never replaced. */
  synchronized void add(String key, V value, long valueBytes) {
    Size size = new Size(key, ENTRY_BYTES + (long) Character.BYTES * key.length() + valueBytes);
    if (size.bytes > maxBytes || values.containsKey(key)) {
      return;
    }
    while (bytes + size.bytes > maxBytes) {
      Size oldest = oldestFirst.remove();
      values.remove(oldest.key);
      bytes -= oldest.bytes;
    }
    values.put(key, value);
    oldestFirst.add(size);
    bytes += size.bytes;
  }
}
