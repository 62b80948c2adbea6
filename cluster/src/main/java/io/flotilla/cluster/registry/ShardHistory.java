package io.flotilla.cluster.registry;

import io.flotilla.cluster.sharding.Shard;
import io.flotilla.cluster.sharding.ShardMap;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The latest changes of the shard map. Immutable.
 *
 * @param endedMoves by the number of the move
 * @param changes by the registry's number after the change
 * @param oldestNumber the oldest map that can be restored
 */
public record ShardHistory(SortedMap<Long, EndedMove> endedMoves, SortedMap<Long, Change> changes, long oldestNumber) {
  static final ShardHistory NONE = new ShardHistory(new TreeMap<>(), new TreeMap<>(), 0);
  private static final int KEPT = 100;

  /** The shards with {@code newIds} took the place of the {@code former} ones. */
  public record Change(List<Shard> former, List<String> newIds) {}

  public ShardHistory {
    endedMoves = Collections.unmodifiableSortedMap(new TreeMap<>(endedMoves));
    changes = Collections.unmodifiableSortedMap(new TreeMap<>(changes));
  }

  ShardHistory withChange(long number, ShardMap before, ShardMap after) {
    SortedMap<Long, Change> more = new TreeMap<>(changes);
    more.put(number, new Change(before.without(after), after.without(before).stream().map(Shard::id).toList()));
    long oldest = more.size() > KEPT ? more.pollFirstEntry().getKey() : oldestNumber;
    return new ShardHistory(endedMoves, more, oldest);
  }

  ShardHistory withEnded(long moveNumber, EndedMove move) {
    SortedMap<Long, EndedMove> more = new TreeMap<>(endedMoves);
    if (more.size() == KEPT) {
      more.pollFirstEntry();
    }
    more.put(moveNumber, move);
    return new ShardHistory(more, changes, oldestNumber);
  }

  /** Whether the shard or its range has changed after this number, even if that was undone. True if it is no longer known. */
  boolean hasChanged(String shardId, long number, ShardMap latest) {
    ShardMap map = latest;
    for (Change change : changes.tailMap(number + 1).reversed().values()) {
      map = map.withReplaced(change.newIds(), change.former());
      Optional<Shard> shard = map.find(shardId);
      if (!shard.equals(latest.find(shardId)) || !shard.map(map::rangeOf).equals(shard.map(latest::rangeOf))) {
        return true;
      }
    }
    return number < oldestNumber;
  }

  Optional<ShardMap> mapAt(long number, ShardMap latest) {
    ShardMap map = latest;
    for (Map.Entry<Long, Change> change : changes.reversed().entrySet()) {
      if (change.getKey() > number) {
        map = map.withReplaced(change.getValue().newIds(), change.getValue().former());
      }
    }
    return number < oldestNumber ? Optional.empty() : Optional.of(map);
  }
}
