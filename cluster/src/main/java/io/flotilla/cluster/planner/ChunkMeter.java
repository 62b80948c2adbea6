package io.flotilla.cluster.planner;

import io.flotilla.cluster.placement.ChunkSurvey;
import io.flotilla.cluster.registry.Registry;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Asks the file store which nodes have chunks. It also works on a node whose own files are off. Thread-safe. */
@FunctionalInterface
public interface ChunkMeter {
  ChunkMeter NO_CHUNKS = _ -> CompletableFuture.completedFuture(ChunkSurvey.NONE);

  /** Completes within seconds, and at once if the registry has no group for files. */
  CompletionStage<ChunkSurvey> measure(Registry registry);

  /** The same with better figures for the room, if there are any. This may wait for silent nodes. */
  default CompletionStage<ChunkSurvey> measureRoom(Registry registry) {
    return measure(registry);
  }
}
