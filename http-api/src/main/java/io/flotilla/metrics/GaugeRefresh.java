package io.flotilla.metrics;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Brings gauges up to date before {@code /metrics} answers, if their figures must be fetched from the node's replicas. */
@FunctionalInterface
public interface GaugeRefresh {
  GaugeRefresh NONE = _ -> CompletableFuture.completedFuture(null);

  /** {@code groupIds} are the groups of all kinds with a replica on this node. The result must complete within a second. */
  CompletionStage<?> refresh(Set<String> groupIds);
}
