package io.flotilla.cli.local;

import io.flotilla.cli.common.ClusterPlan;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.LocalNode;
import io.flotilla.node.NodeSettings;
import io.flotilla.work.Pause;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** The part of {@code up} for a cluster whose nodes await a restore. */
record ClosedStart(Path folder, List<LocalNode> nodes) {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final Duration PAUSE = Duration.ofMillis(50);

  static boolean isSet(ClusterPlan plan) {
    return Set.of("on", "true", "yes").contains(plan.settings().getOrDefault(NodeSettings.AWAIT_RESTORE, "off"));
  }

  /** Waits until each node serves clients. Returns false if no restore has ended. */
  boolean awaitOpening() throws IOException, InterruptedException {
    long deadline = System.nanoTime() + LIMIT.toNanos();
    for (LocalNode node : nodes) {
      JsonNode state = stateAt(node);
      while (state.path("closed").asBoolean() && state.path("restored").asBoolean() && System.nanoTime() - deadline < 0) {
        Pause.of(PAUSE);
        state = stateAt(node);
      }
      if (state.path("closed").asBoolean()) {
        return false;
      }
    }
    return true;
  }

  private JsonNode stateAt(LocalNode node) throws IOException {
    return Endpoints.ok(Endpoints.ofLocal(List.of(node), LIMIT, folder).send(Endpoints.Request.get("/v1/backup/state")));
  }
}
