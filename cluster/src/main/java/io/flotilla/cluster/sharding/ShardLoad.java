package io.flotilla.cluster.sharding;

import java.util.Optional;

/**
 * How large and how busy a shard is. The values are estimates.
 *
 * @param sizeBytes the memory that its records take on each replica
 * @param middle where a split would divide the size most evenly; empty if the shard cannot be split
 * @param busyMiddle the same for the operations; empty if no split would divide them well
 */
public record ShardLoad(KeyRange range, long keys, long sizeBytes, Optional<String> middle, long operationsPerSecond, Optional<String> busyMiddle) {
  public ShardLoad withOperationsPerSecond(long other) {
    return new ShardLoad(range, keys, sizeBytes, middle, other, busyMiddle);
  }
}
