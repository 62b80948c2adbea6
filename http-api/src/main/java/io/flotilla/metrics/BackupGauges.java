package io.flotilla.metrics;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.backup.BackupNotesClient;
import io.flotilla.cluster.registry.Registry;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** The time of the last complete backup. Only nodes with a replica of {@code meta} have it. */
public final class BackupGauges implements GaugeRefresh {
  private static final long LIMIT_MILLIS = 900;

  private final MultiGauge gauge;
  private final BackupNotesClient notes;

  public BackupGauges(MeterRegistry registry, BackupNotesClient notes) {
    this.gauge = MultiGauge.builder("flotilla.backup.last.timestamp").baseUnit("seconds")
        .description("The time of the newest complete backup that a command has verified and stored; 0 without one")
        .register(registry);
    this.notes = notes;
  }

  /** If {@code meta} does not answer, the former value stays. */
  @Override
  public CompletionStage<?> refresh(Set<String> groupIds) {
    if (!groupIds.contains(Registry.META)) {
      gauge.register(List.of(), true);
      return completedFuture(null);
    }
    return notes.read().thenAccept(known -> gauge.register(
        List.of(MultiGauge.Row.of(Tags.empty(), known.asOf(Instant.now()).lastBackupMillis().orElse(0L) / 1000)), true))
        .exceptionally(_ -> null).toCompletableFuture().completeOnTimeout(null, LIMIT_MILLIS, TimeUnit.MILLISECONDS);
  }
}
