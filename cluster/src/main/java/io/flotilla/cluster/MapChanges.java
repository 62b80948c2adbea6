package io.flotilla.cluster;

import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;

/** The difference between two sorted maps is the entries that are new or changed, and the keys that are gone. */
public final class MapChanges {
  private MapChanges() {}

  public static <K, V> SortedMap<K, V> changed(SortedMap<K, V> before, SortedMap<K, V> after) {
    SortedMap<K, V> changed = new TreeMap<>();
    after.forEach((key, value) -> {
      if (!value.equals(before.get(key))) {
        changed.put(key, value);
      }
    });
    return changed;
  }

  public static <K> List<K> gone(SortedMap<K, ?> before, SortedMap<K, ?> after) {
    return before.keySet().stream().filter(key -> !after.containsKey(key)).toList();
  }

  public static <K, V> SortedMap<K, V> apply(SortedMap<K, V> before, SortedMap<K, V> changed, List<K> gone) {
    NavigableMap<K, V> after = new TreeMap<>(before);
    gone.forEach(after::remove);
    after.putAll(changed);
    return after;
  }
}
