package io.flotilla.cli.local;

import io.flotilla.cli.common.ClusterPlan;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.LocalNode;
import io.flotilla.persistence.DataDirectory;
import io.flotilla.work.Pause;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A new cluster raises its level a moment after it is ready. Until then, it would refuse the newer features. */
final class FirstLevel {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final Duration LOOK_AGAIN = Duration.ofMillis(50);

  private FirstLevel() {}

  /** Whether the folders show a cluster that stays below this level until an operator finishes its upgrade. */
  static boolean staysBelow(int level, Path folder, ClusterPlan plan) throws IOException {
    Set<Integer> levels = new HashSet<>();
    for (ClusterPlan.Node node : plan.nodes()) {
      DataDirectory.levelOf(folder.resolve(node.id())).ifPresent(levels::add);
    }
    return plan.formed() && !levels.isEmpty() && Collections.max(levels) < level;
  }

  /** Waits until all groups have the highest level. False if the limit passed first, or if the nodes do not tell. */
  static boolean awaitRaise(List<LocalNode> nodes, Path folder) throws InterruptedException {
    Endpoints cluster = Endpoints.ofLocal(nodes, LIMIT, folder);
    long deadline = System.nanoTime() + LIMIT.toNanos();
    try {
      while (System.nanoTime() - deadline < 0) {
        if (cluster.send(Endpoints.Request.get("/v1/cluster/upgrade")).json().path("finished").asBoolean()) {
          return true;
        }
        Pause.of(LOOK_AGAIN);
      }
      return false;
    } catch (IOException _) {
      return false;
    }
  }
}
