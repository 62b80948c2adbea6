package io.flotilla.kv.store;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.Ownership;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** How this group holds each key. The ranges do not overlap, and together they contain all keys. Not thread-safe. */
final class Ranges {
  private static final byte[] FIRST = new byte[0];

  private final NavigableMap<byte[], Ownership> byStart = new TreeMap<>(Arrays::compareUnsigned);

  Ranges(Ownership all) {
    byStart.put(FIRST, all);
  }

  /** The ranges by their first keys, in order. Each range ends where the next one starts. */
  NavigableMap<byte[], Ownership> byStart() {
    return byStart;
  }

  Ownership of(byte[] key) {
    return byStart.floorEntry(key).getValue();
  }

  /** How the group holds the range. If its parts differ, the latest change counts, so that commands of earlier moves have no effect. */
  Ownership of(KeyRange range) {
    return within(byStart.floorKey(utf8(range.start())), range).values().stream().max(Comparator.comparingLong(Ownership::number)).orElseThrow();
  }

  void set(KeyRange range, Ownership ownership) {
    byte[] start = utf8(range.start());
    if (!range.end().isEmpty()) {
      byte[] end = utf8(range.end());
      byStart.putIfAbsent(end, of(end));
    }
    within(start, range).clear();
    byStart.put(start, ownership);
    uniteEqualNeighbours();
  }

  private NavigableMap<byte[], Ownership> within(byte[] from, KeyRange range) {
    return range.end().isEmpty() ? byStart.tailMap(from, true) : byStart.subMap(from, true, utf8(range.end()), false);
  }

  private void uniteEqualNeighbours() {
    Ownership[] previous = new Ownership[1];
    byStart.values().removeIf(ownership -> {
      boolean same = ownership.equals(previous[0]);
      previous[0] = ownership;
      return same;
    });
  }

  boolean isMoving() {
    return byStart.values().stream().map(Ownership::phase)
        .anyMatch(phase -> phase != Ownership.Phase.SERVING && phase != Ownership.Phase.ABSENT);
  }

  /** The parts of the range that this group serves. */
  List<KeyRange> served(KeyRange range) {
    List<KeyRange> parts = new ArrayList<>();
    within(byStart.floorKey(utf8(range.start())), range).forEach((start, ownership) -> {
      if (ownership.isServed()) {
        byte[] end = Objects.requireNonNullElse(byStart.higherKey(start), FIRST);
        range.intersect(new KeyRange(new String(start, StandardCharsets.UTF_8), new String(end, StandardCharsets.UTF_8))).ifPresent(parts::add);
      }
    });
    return KeyRange.united(parts);
  }

  /** The first key from {@code from} on that this group does not serve. Empty if it serves all of them. */
  Optional<byte[]> servedUntil(byte[] from) {
    return byStart.tailMap(byStart.floorKey(from), true).entrySet().stream().filter(range -> !range.getValue().isServed()).findFirst()
        .map(Map.Entry::getKey);
  }

  /** The lowest start from which this group serves all keys up to {@code last}. It must serve that key. */
  byte[] servedFrom(byte[] last) {
    return byStart.headMap(last, true).reversed().entrySet().stream().takeWhile(range -> range.getValue().isServed())
        .map(Map.Entry::getKey).toList().getLast();
  }

  static byte[] utf8(String key) {
    return key.getBytes(StandardCharsets.UTF_8);
  }
}
