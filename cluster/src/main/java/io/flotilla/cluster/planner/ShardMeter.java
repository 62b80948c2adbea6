package io.flotilla.cluster.planner;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.cluster.sharding.ShardLoad;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Measures the shards of a group on this node's replica. Thread-safe. */
@FunctionalInterface
public interface ShardMeter {
  /** The operations are averages since the last call for this group. The list is empty if the group does not reply at once. */
  CompletionStage<List<ShardLoad>> measure(String groupId, List<KeyRange> ranges);

  /** The same at a follower. It counts only its own reads, because the leader counts the writes. */
  default CompletionStage<List<ShardLoad>> measureReads(String groupId, List<KeyRange> ranges) {
    return CompletableFuture.completedFuture(List.of());
  }
}
