package io.flotilla.etcd.gateway;

import io.flotilla.etcd.store.KeySpan;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** Finds the listeners of a {@link Feed} by the bytes with which all their keys begin. So those of other keys cost no time. */
final class ListenerIndex {
  private final Map<ByteBuffer, Set<Feed.Listener>> byPrefix = new HashMap<>();
  /** How many of the prefixes have each length. */
  private final NavigableMap<Integer, Integer> lengths = new TreeMap<>();

  void add(Feed.Listener listener) {
    byPrefix.computeIfAbsent(prefixOf(listener.keys()), prefix -> {
      lengths.merge(prefix.remaining(), 1, Integer::sum);
      return new LinkedHashSet<>();
    }).add(listener);
  }

  void remove(Feed.Listener listener) {
    ByteBuffer prefix = prefixOf(listener.keys());
    Set<Feed.Listener> those = byPrefix.get(prefix);
    if (those != null && those.remove(listener) && those.isEmpty()) {
      byPrefix.remove(prefix);
      lengths.computeIfPresent(prefix.remaining(), (_, count) -> count == 1 ? null : count - 1);
    }
  }

  /** All listeners of these keys, and some others. */
  Set<Feed.Listener> near(Collection<byte[]> keys) {
    Set<ByteBuffer> found = new HashSet<>();
    Set<Feed.Listener> near = new LinkedHashSet<>();
    for (byte[] key : keys) {
      for (int length : lengths.headMap(key.length, true).keySet()) {
        ByteBuffer prefix = ByteBuffer.wrap(key, 0, length);
        Set<Feed.Listener> those = byPrefix.get(prefix);
        if (those != null && found.add(prefix)) {
          near.addAll(those);
        }
      }
    }
    return near;
  }

  /** The span must not be empty. */
  private static ByteBuffer prefixOf(KeySpan keys) {
    return ByteBuffer.wrap(keys.start(), 0, Math.max(0, Arrays.mismatch(keys.start(), keys.end())));
  }
}
