package io.flotilla.cluster.sharding;

import io.flotilla.codec.Since;
import java.util.List;

/** The difference between two maps: these shards take the place of those with the {@code formerIds}. */
@Since(3)
public record ShardChange(List<String> formerIds, List<Shard> shards) {
  public static ShardChange between(ShardMap before, ShardMap after) {
    return new ShardChange(before.without(after).stream().map(Shard::id).toList(), after.without(before));
  }

  public ShardMap applyTo(ShardMap before) {
    return formerIds.isEmpty() && shards.isEmpty() ? before : before.withReplaced(formerIds, shards);
  }
}
