package io.flotilla.cluster.sharding;

import io.flotilla.cluster.sharding.Shard.Move;
import io.flotilla.cluster.sharding.Shard.Stage;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The shards of the key-value store, in the order of their keys. Each key belongs to exactly one of them. Immutable. */
public record ShardMap(List<Shard> shards) {
  /** The group that serves all keys of a new cluster. */
  public static final String FIRST_GROUP = "g1";

  /** The first shard, which contains all keys. */
  public static final ShardMap FIRST = new ShardMap(List.of(new Shard("s1", "", FIRST_GROUP, false, Optional.empty())));
  /** The map travels in one message, so it must stay small. This is enough for some 10,000 shards. */
  private static final int MAX_BYTES = 512 * 1024;
  private static final int SHARD_OVERHEAD_BYTES = 32;

  public ShardMap {
    shards = List.copyOf(shards);
  }

  /** The shard of a key, which is given in UTF-8. */
  public Shard shardOf(byte[] key) {
    return shards.get(indexOf(key));
  }

  /** The shards that contain keys of the range, which must not be empty. */
  public List<Shard> shardsOf(KeyRange range) {
    int last = range.end().isEmpty() ? shards.size() - 1 : indexOf(KeyRange.utf8(range.end()));
    boolean isBeyond = last > 0 && shards.get(last).start().equals(range.end());
    return shards.subList(indexOf(KeyRange.utf8(range.start())), isBeyond ? last : last + 1);
  }

  /** The parts of the range that each group serves. */
  public SortedMap<String, List<KeyRange>> byGroup(KeyRange range) {
    SortedMap<String, List<KeyRange>> parts = new TreeMap<>();
    shardsOf(range).forEach(shard -> parts.computeIfAbsent(shard.group(), _ -> new ArrayList<>()).add(rangeOf(shard).intersect(range).orElseThrow()));
    parts.replaceAll((_, ranges) -> KeyRange.united(ranges));
    return parts;
  }

  private int indexOf(byte[] key) {
    int low = 0;
    int high = shards.size() - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (KeyRange.compare(key, shards.get(middle).start()) >= 0) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  public Optional<Shard> find(String id) {
    return shards.stream().filter(shard -> shard.id().equals(id)).findFirst();
  }

  /** The shard with this move in progress. */
  public Optional<Shard> moving(long number) {
    return shards.stream().filter(shard -> shard.move().filter(move -> move.number() == number).isPresent()).findFirst();
  }

  /** The shard after this one. */
  public Optional<Shard> next(Shard shard) {
    int next = indexOf(KeyRange.utf8(shard.start())) + 1;
    return next < shards.size() ? Optional.of(shards.get(next)) : Optional.empty();
  }

  /** Whether there is no room for another shard. */
  public boolean isFull() {
    return shards.stream().mapToLong(shard -> SHARD_OVERHEAD_BYTES + KeyRange.utf8(shard.start()).length).sum() >= MAX_BYTES;
  }

  public KeyRange rangeOf(Shard shard) {
    return new KeyRange(shard.start(), next(shard).map(Shard::start).orElse(""));
  }

  /** The number of shards that a group serves. */
  public int countOf(String groupId) {
    return (int) shards.stream().filter(shard -> shard.group().equals(groupId)).count();
  }

  /** Whether a group serves shards, or takes part in a move. */
  public boolean uses(String groupId) {
    return shards.stream().anyMatch(shard -> shard.group().equals(groupId)
        || shard.move().filter(move -> move.from().equals(groupId) || move.to().equals(groupId)).isPresent());
  }

  /** Starts a move. The shard must not have one in progress. */
  public ShardMap withMove(Shard shard, String to, long number, boolean pins) {
    return with(shard, shard.withMove(Optional.of(new Move(number, shard.group(), to, pins, Stage.COPYING, ""))));
  }

  /** Commits or cancels the shard's move. */
  public ShardMap withStage(Shard shard, Stage stage, String problem) {
    Move move = shard.move().orElseThrow();
    Shard placed = stage == Stage.HANDED_OVER ? shard.withGroup(move.to(), move.pins()) : shard;
    return with(shard, placed.withMove(Optional.of(move.withStage(stage, problem))));
  }

  /** Pins or unpins the shard. If it is being copied, this takes effect when the move is committed. */
  public ShardMap withPin(Shard shard, boolean pinned) {
    return shard.move().filter(move -> move.stage() == Stage.COPYING).map(move -> withMove(shard, move.to(), move.number(), pinned))
        .orElseGet(() -> with(shard, shard.withGroup(shard.group(), pinned)));
  }

  /** Forgets the shard's move, which both groups have finished. */
  public ShardMap withoutMove(Shard shard) {
    return with(shard, shard.withMove(Optional.empty()));
  }

  /** Divides a shard. The new shard starts at {@code at}, and both stay in the same group. So nothing has to be copied. */
  public ShardMap withSplit(Shard shard, String at, String newId) {
    List<Shard> more = new ArrayList<>(shards);
    more.add(shards.indexOf(shard) + 1, new Shard(newId, at, shard.group(), shard.pinned(), Optional.empty()));
    return new ShardMap(more);
  }

  /** Unites a shard with the next one, which must be in the same group. */
  public ShardMap withMerged(Shard shard) {
    List<Shard> fewer = new ArrayList<>(shards);
    Shard next = fewer.remove(shards.indexOf(shard) + 1);
    return new ShardMap(fewer).withPin(shard, shard.pinned() || next.pinned());
  }

  /** The shards that the other map does not have in the same state. */
  public List<Shard> without(ShardMap other) {
    List<Shard> differing = new ArrayList<>();
    int next = 0;
    for (Shard shard : shards) {
      while (next < other.shards.size() && isBefore(other.shards.get(next), shard)) {
        next++;
      }
      if (next < other.shards.size() && shard.equals(other.shards.get(next))) {
        next++;
      } else {
        differing.add(shard);
      }
    }
    return differing;
  }

  /** Two maps share most of their starts, and equal texts are quick to compare. */
  private static boolean isBefore(Shard one, Shard other) {
    return !one.start().equals(other.start()) && KeyRange.ORDER.compare(one.start(), other.start()) < 0;
  }

  public ShardMap withReplaced(List<String> removedIds, List<Shard> added) {
    Set<String> removed = new HashSet<>(removedIds);
    List<Shard> next = new ArrayList<>(shards);
    next.removeIf(shard -> removed.contains(shard.id()));
    added.forEach(shard -> next.add(-1 - Collections.binarySearch(next, shard,
        Comparator.comparing(Shard::start, KeyRange.ORDER)), shard));
    return new ShardMap(next);
  }

  private ShardMap with(Shard before, Shard after) {
    return new ShardMap(shards.stream().map(shard -> shard.equals(before) ? after : shard).toList());
  }

  /**
   * Whether a shard may start at this key. Keys that are equal up to the end of their first <code>{tag}</code> always share a shard, so it may
   * not start within such a group of keys.
   */
  public static boolean mayStartAt(String key) {
    return unitOf(key).equals(key);
  }

  /** The key up to the end of its first <code>{tag}</code>, or the whole key if it has none. */
  public static String unitOf(String key) {
    int open = key.indexOf('{');
    int close = open < 0 ? -1 : key.indexOf('}', open);
    return close < 0 ? key : key.substring(0, close + 1);
  }

  /**
   * The shortest start of a shard that separates two keys, which are given in UTF-8. Whole keys could make the map too large.
   *
   * @return empty if the keys are equal or must share a shard
   */
  public static Optional<String> startBetween(byte[] lower, byte[] higher) {
    int length = Arrays.mismatch(lower, higher) + 1;
    while (length < higher.length && (higher[length] & 0xC0) == 0x80) { // the remaining bytes of the character
      length++;
    }
    return Optional.of(new String(higher, 0, length, StandardCharsets.UTF_8)).filter(start -> !start.isEmpty() && mayStartAt(start));
  }

  /** Whether the key is inside the shard, but not its first key. Only there can the shard be split. */
  public boolean isInside(Shard shard, String key) {
    byte[] utf8 = key.getBytes(StandardCharsets.UTF_8);
    return !key.equals(shard.start()) && rangeOf(shard).contains(utf8);
  }
}
