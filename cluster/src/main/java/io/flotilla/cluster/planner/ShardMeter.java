package io.flotilla.cluster.planner;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.cluster.sharding.ShardLoad;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Measures the shards of a group that this node leads. Thread-safe. */
@FunctionalInterface
public interface ShardMeter {
  /** The operations are averages since the last call for this group. The list is empty if the group does not reply at once. */
  CompletionStage<List<ShardLoad>> measure(String groupId, List<KeyRange> ranges);
}
