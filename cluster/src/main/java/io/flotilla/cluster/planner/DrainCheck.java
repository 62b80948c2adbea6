package io.flotilla.cluster.planner;

import io.flotilla.cluster.placement.ChunkSurvey;
import io.flotilla.cluster.registry.NodeEntry;
import io.flotilla.cluster.registry.Registry;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Asks a service whether it still needs nodes that have no replicas. Such a node is not drained yet. Thread-safe. */
@FunctionalInterface
public interface DrainCheck {
  /** For each of these nodes that is still needed, a sentence that says why. Completes within seconds. */
  CompletionStage<Map<String, String>> remainders(List<String> nodes);

  /** A meter whose surveys also have the remainders of this check. */
  default ChunkMeter addTo(ChunkMeter meter) {
    return new ChunkMeter() {
      @Override
      public CompletionStage<ChunkSurvey> measure(Registry registry) {
        List<String> empty = registry.currentNodes().stream().map(NodeEntry::id)
            .filter(node -> registry.groupsOn(node).isEmpty()).toList();
        CompletionStage<ChunkSurvey> chunks = meter.measure(registry);
        return empty.isEmpty() ? chunks : chunks.thenCombine(remainders(empty), ChunkSurvey::withOtherRemainders);
      }

      @Override
      public CompletionStage<ChunkSurvey> measureRoom(Registry registry) {
        return meter.measureRoom(registry);
      }
    };
  }
}
