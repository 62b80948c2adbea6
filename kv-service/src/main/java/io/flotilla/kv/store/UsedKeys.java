package io.flotilla.kv.store;

import io.flotilla.cluster.sharding.ShardLoad;
import io.flotilla.kv.GroupLoad;
import io.flotilla.kv.MoveQuery;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/** Counts the operations on this replica, and keeps a sample of their keys. This is only a statistic, and not a part of the replicated state. */
final class UsedKeys {
  private static final int SAMPLES = 256;
  /** A prime number, so that a load that uses its keys in turn is still sampled evenly. */
  private static final int OPERATIONS_PER_SAMPLE = 61;
  /** A split of a busy shard must take at least this share of the load away. */
  private static final double LEAST_SHARE = 0.25;

  private final Deque<byte[]> latest = new ArrayDeque<>();
  private long operations;

  void add(byte[] key) {
    if (operations++ % OPERATIONS_PER_SAMPLE == 0) {
      latest.addLast(key);
      if (latest.size() > SAMPLES) {
        latest.removeFirst();
      }
    }
  }

  /** Saves an idle replica the sampling of its records. */
  GroupLoad loadIfUsed(MoveQuery.MeasureShards query, TreeStore store) {
    return operations > query.earlierOperations() ? loadOf(query, store) : new GroupLoad(operations, List.of());
  }

  GroupLoad loadOf(MoveQuery.MeasureShards query, TreeStore store) {
    long perSecond = Math.max(0, operations - query.earlierOperations()) * 1000 / Math.max(1, query.elapsed().toMillis());
    return new GroupLoad(operations, query.ranges().stream().map(range -> {
      RangeSample stored = RangeSample.of(store, range);
      RangeSample used = new RangeSample(latest.stream().filter(range::contains).sorted(Arrays::compareUnsigned)
          .map(key -> new RangeSample.Part(key, 1, 1)).toList());
      return new ShardLoad(range, stored.keys(), stored.weight() + stored.keys() * TreeStore.RECORD_OVERHEAD_BYTES, stored.splitPoint(0),
          perSecond * used.weight() / Math.max(1, latest.size()), used.splitPoint(LEAST_SHARE));
    }).toList());
  }
}
