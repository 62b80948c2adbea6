package io.flotilla.kv.move;

import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.cluster.planner.ShardMeter;
import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.cluster.sharding.ShardLoad;
import io.flotilla.kv.GroupLoad;
import io.flotilla.kv.MoveQuery;
import io.flotilla.raft.actor.RaftClock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** Measures shards of the key-value store for the planner. It asks this node's replica with a stale query, which does not wake a resting group. */
public final class KvShardMeter implements ShardMeter {
  private static final Duration LIMIT = Duration.ofMillis(300);

  private record Reading(long operations, long nanos, boolean isOfReads) {}

  private final RangeClient client;
  private final RaftClock clock;
  private final Map<String, Reading> latest = new ConcurrentHashMap<>();

  public KvShardMeter(GroupClient groups, RaftClock clock) {
    this.client = new RangeClient(groups);
    this.clock = clock;
  }

  @Override
  public CompletionStage<List<ShardLoad>> measure(String groupId, List<KeyRange> ranges) {
    return ask(groupId, ranges, false);
  }

  @Override
  public CompletionStage<List<ShardLoad>> measureReads(String groupId, List<KeyRange> ranges) {
    return ask(groupId, ranges, true);
  }

  private CompletionStage<List<ShardLoad>> ask(String groupId, List<KeyRange> ranges, boolean isOfReads) {
    long nowNanos = clock.nanos();
    Reading earlier = latest.get(groupId);
    MoveQuery.MeasureShards shards = earlier == null || earlier.isOfReads() != isOfReads ? new MoveQuery.MeasureShards(ranges)
        : new MoveQuery.MeasureShards(ranges, earlier.operations(), Duration.ofNanos(nowNanos - earlier.nanos()));
    MoveQuery query = isOfReads ? new MoveQuery.MeasureReads(shards) : shards;
    return client.ask(groupId, Kind.STALE_QUERY, query, GroupLoad.CODEC, LIMIT).thenApply(load -> {
      load.ifPresent(known -> latest.put(groupId, new Reading(known.operations(), nowNanos, isOfReads)));
      return load.map(GroupLoad::shards).orElse(List.of());
    });
  }
}
