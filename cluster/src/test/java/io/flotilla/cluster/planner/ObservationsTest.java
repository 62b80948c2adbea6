package io.flotilla.cluster.planner;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.placement.NodeReport;
import io.flotilla.cluster.placement.PlacementSettings;
import io.flotilla.cluster.placement.Survey;
import io.flotilla.cluster.registry.RegistryFixture;
import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.cluster.sharding.ShardLoad;
import io.flotilla.cluster.sharding.ShardMap;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ObservationsTest {
  private static final PlacementSettings SETTINGS = new PlacementSettings(3, Duration.ZERO, true, 0, 1 << 20, 1 << 20);

  private final Observations observations = new Observations();
  private long nowNanos;

  @Test
  void aShortBurstHardlyChangesTheLoad() {
    observe(Duration.ofMinutes(1), 0);

    assertThat(observe(Duration.ofSeconds(5), 24_000).loads().get("s1").operationsPerSecond()).isEqualTo(2_000);
    assertThat(observe(Duration.ofMinutes(5), 24_000).loads().get("s1").operationsPerSecond()).isBetween(23_000L, 24_000L);
  }

  @Test
  void aShardIsCalmAfterAnHourWithLittleLoad() {
    assertThat(observe(Duration.ofMinutes(59), 100).calmShards()).isEmpty();
    assertThat(observe(Duration.ofMinutes(2), 100).calmShards()).containsExactly("s1");
    assertThat(observe(Duration.ofMinutes(1), 10_000).calmShards()).isEmpty();
  }

  @Test
  void theReadsOfFollowersCountUntilTheirNodesAreSilent() {
    report("n2", false, new ShardLoad(new KeyRange("", ""), 7, 7, Optional.empty(), 9_000, Optional.of("m")));

    assertThat(observe(Duration.ofSeconds(5), 1_000).loads().get("s1"))
        .isEqualTo(new ShardLoad(new KeyRange("", ""), 1, 1, Optional.empty(), 10_000, Optional.of("m")));
    observations.onNoReport("n2", nowNanos);
    assertThat(observe(Duration.ofMinutes(10), 1_000).loads().get("s1").operationsPerSecond()).isBetween(1_000L, 1_010L);
  }

  private void report(String node, boolean leads, ShardLoad load) {
    NodeReport.Replica replica = new NodeReport.Replica(leads, 1, true, 0, new TreeSet<>());
    NodeReport report = new NodeReport(0, Duration.ZERO, new TreeMap<>(Map.of("g1", replica)));
    observations.onReport(new Reporter.Report(node, report, List.of(load)), ShardMap.FIRST, nowNanos);
  }

  private Survey observe(Duration time, long operationsPerSecond) {
    ShardLoad load = new ShardLoad(new KeyRange("", ""), 1, 1, Optional.empty(), operationsPerSecond, Optional.empty());
    for (long second = 0; second < time.toSeconds(); second += 5) {
      nowNanos += TimeUnit.SECONDS.toNanos(5);
      report("n1", true, load);
    }
    return observations.survey(SETTINGS, RegistryFixture.threeNodes(), nowNanos);
  }
}
