package io.flotilla.metrics;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.check.LastCheck;
import io.flotilla.cluster.check.RecentChecks;
import io.flotilla.cluster.registry.Registry;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** The time and the outcome of each group's last consistency check. Only nodes with a replica of {@code meta} have them. */
public final class CheckGauges implements GaugeRefresh {
  private final MultiGauge gauge;
  private final RecentChecks recent;
  private Map<String, LastCheck> shown = Map.of();

  public CheckGauges(MeterRegistry registry, RecentChecks recent) {
    this.gauge = MultiGauge.builder("flotilla.check.last.timestamp").baseUnit("seconds")
        .description("The time of the group's last consistency check").register(registry);
    this.recent = recent;
  }

  /** Unchanged rows are not replaced. Otherwise a concurrent scrape could miss one, which would reset its alert. */
  @Override
  public synchronized CompletionStage<?> refresh(Set<String> groupIds) {
    Map<String, LastCheck> checks = groupIds.contains(Registry.META) ? recent.readWithoutWaiting() : Map.of();
    if (!checks.equals(shown)) {
      gauge.register(checks.entrySet().stream().map(check -> rowOf(check.getKey(), check.getValue())).toList(), true);
      shown = checks;
    }
    return completedFuture(null);
  }

  private static MultiGauge.Row<Number> rowOf(String groupId, LastCheck check) {
    return MultiGauge.Row.of(Tags.of("group", groupId, "outcome", check.verdict().outcome().label()), check.timeMillis() / 1000);
  }
}
