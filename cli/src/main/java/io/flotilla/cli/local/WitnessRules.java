package io.flotilla.cli.local;

import io.flotilla.cli.common.ClusterPlan;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Refuses plans in which a witness would be of no use, before anything is saved or started. */
final class WitnessRules {
  private static final int DATA_ZONES = 2;

  private WitnessRules() {}

  /** A cluster that has its witness already may grow in any way. */
  static void check(Path folder, Optional<ClusterPlan> before, ClusterPlan plan, Set<String> removed) throws IOException {
    Optional<ClusterPlan.Node> witness = plan.witnessWithout(removed);
    if (witness.isEmpty()) {
      return;
    }
    List<String> zones = plan.zones();
    boolean isNew = before.flatMap(earlier -> earlier.find(witness.get().id())).isEmpty();
    require(zones.isEmpty() || fit(zones, isNew),
        "--zones = %s: must be two zones for the data nodes and a third for the witness, such as a,b,c", String.join(",", zones));
    if (isNew) {
      int dataNodes = plan.dataNodesWithout(removed).size();
      require(dataNodes >= DATA_ZONES, "--witness needs two data nodes, but the cluster has %d; use --nodes 2", dataNodes);
      require(dataNodes == DATA_ZONES || !zones.isEmpty(),
          "--witness with %d data nodes needs --zones, such as a,b,c: a witness only decides between two zones", dataNodes);
      before.ifPresent(earlier -> requireSameZones(earlier, plan, removed));
    }
  }

  private static boolean fit(List<String> zones, boolean isNew) {
    Set<String> forData = Set.copyOf(zones.subList(0, zones.size() - 1));
    return !forData.contains(zones.getLast()) && (isNew ? forData.size() == DATA_ZONES : forData.size() >= DATA_ZONES);
  }

  private static void requireSameZones(ClusterPlan before, ClusterPlan plan, Set<String> removed) {
    for (ClusterPlan.Node node : before.dataNodesWithout(removed)) {
      String zone = before.zoneOf(node);
      String next = plan.zoneOf(plan.find(node.id()).orElseThrow());
      require(zone.isEmpty() || zone.equals(next),
          "--witness would move %s from zone %s to %s: the data nodes must be in the first two of --zones", node.id(), zone, next);
    }
  }

  private static void require(boolean holds, String format, Object... values) {
    if (!holds) {
      throw new CommandFailedException(format.formatted(values));
    }
  }
}
