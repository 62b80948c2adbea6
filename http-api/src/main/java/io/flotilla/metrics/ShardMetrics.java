package io.flotilla.metrics;

import io.flotilla.cluster.sharding.Shard;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.kv.move.MoveEvents;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Meter.MeterProvider;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.stream.Collectors;

/** Metrics of shards and their moves. Each node reports the number of shards, but only the node that carries out a move reports the move. */
public final class ShardMetrics implements MoveEvents {
  private final MultiGauge shards;
  private final MeterProvider<Counter> moves;
  private final Timer frozenTime;
  private final Counter movedBytes;

  public ShardMetrics(MeterRegistry registry) {
    shards = MultiGauge.builder("flotilla.shards").description("shards that a group serves").register(registry);
    moves = Counter.builder("flotilla.shard.moves").description("finished moves, by outcome").withRegistry(registry);
    frozenTime = Timer.builder("flotilla.shard.move.stall").description("time in which no group served the keys of a moving shard").register(registry);
    movedBytes = Counter.builder("flotilla.shard.moved").baseUnit("bytes").description("bytes that were copied to other groups").register(registry);
  }

  /** Replaces the numbers of shards. Thread-safe. */
  public void show(ShardMap map) {
    shards.register(map.shards().stream().collect(Collectors.groupingBy(Shard::group, Collectors.counting())).entrySet().stream()
        .<Row<?>>map(group -> Row.of(Tags.of("group", group.getKey()), group.getValue())).toList(), true);
  }

  @Override
  public void ended(boolean cancelled, long copiedBytes, Duration frozen) {
    moves.withTags("outcome", cancelled ? "cancelled" : "done").increment();
    frozenTime.record(frozen);
    movedBytes.increment((double) copiedBytes);
  }
}
