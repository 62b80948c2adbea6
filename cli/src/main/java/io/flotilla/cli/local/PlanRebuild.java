package io.flotilla.cli.local;

import io.flotilla.cli.common.ClusterPlan;
import io.flotilla.cli.common.JsonFile;
import io.flotilla.cli.common.NodeConfig;
import io.flotilla.node.NodeIds;
import io.flotilla.os.DurableFiles;
import io.flotilla.persistence.DataDirectory;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * {@code up --rebuild}: derives a plan from the nodes' folders and configuration files, if {@code cluster.json} is damaged.
 */
final class PlanRebuild {
  private static final String ACCESS = "flotilla.access";

  private PlanRebuild() {}

  /**
   * The plan is formed, so a node that has lost its data cannot bootstrap a second cluster.
   *
   * @param given the settings of this command
   */
  static ClusterPlan of(Path folder, int firstHttpPort, int groups, Map<String, String> given) throws IOException {
    requireDamage(folder);
    Set<String> removed = RemovedNodes.read(folder);
    ClusterPlan plan = ClusterPlan.founding(0, groups).whenFormed();
    List<String> ids = ids(folder, removed);
    Set<Integer> taken = new HashSet<>();
    ids.forEach(id -> NodeConfig.remotingPortOf(folder, id).ifPresent(taken::add));
    for (String id : ids) {
      int http = firstHttpPort + ids.indexOf(id);
      int remoting = NodeConfig.remotingPortOf(folder, id).orElseGet(() -> Ports.forRemoting(http, taken));
      taken.add(remoting);
      plan = plan.with(new ClusterPlan.Node(id, http, remoting));
    }
    Optional<Map<String, String>> settings = latestSettings(folder, plan);
    if (settings.isEmpty() && !given.containsKey(ACCESS)) {
      throw new CommandFailedException(("No file in %s shows the cluster's settings, so it could start without its access control. "
          + "Give all options that it had, and -D%s=on or -D%2$s=off.").formatted(folder.resolve("conf"), ACCESS));
    }
    // The damaged file may still show some of the settings.
    DurableFiles.writeSecret(folder.resolve(ClusterPlan.NAME + ".damaged"),
        Files.readAllBytes(folder.resolve(ClusterPlan.NAME)));
    return plan.with(Optional.empty(), List.of(), settings.orElse(Map.of()));
  }

  /** A changed setting reaches only the nodes that start later. */
  private static Optional<Map<String, String>> latestSettings(Path folder, ClusterPlan plan) throws IOException {
    ClusterPlan.Node latest = Collections.max(plan.nodes(),
        Comparator.comparingLong(node -> NodeConfig.fileOf(folder, node.id()).toFile().lastModified()));
    return NodeConfig.settingsIn(NodeConfig.fileOf(folder, latest.id()))
        .map(settings -> Ports.ofFirstNode(settings, plan.nodes().indexOf(latest)));
  }

  private static void requireDamage(Path folder) throws IOException {
    try {
      String state = ClusterPlan.read(folder).isPresent() ? "is intact" : "does not exist";
      throw new CommandFailedException("--rebuild is for a damaged file, but %s %s"
          .formatted(folder.resolve(ClusterPlan.NAME), state));
    } catch (JsonFile.DamagedException _) {
      // This is the case that the option is for.
    }
  }

  private static List<String> ids(Path folder, Set<String> removed) throws IOException {
    List<String> ids = new ArrayList<>();
    int last = lastNumber(folder, removed);
    for (int number = 1; number <= last; number++) {
      String witness = "n" + number + NodeIds.WITNESS_SUFFIX;
      ids.add(isKnown(folder, removed, witness) ? witness : "n" + number);
    }
    return ids;
  }

  private static int lastNumber(Path folder, Set<String> removed) throws IOException {
    for (int number = UpCommand.MAX_NODES + 1 + removed.size(); number > 0; number--) {
      if (isKnown(folder, removed, "n" + number) || isKnown(folder, removed, "n" + number + NodeIds.WITNESS_SUFFIX)) {
        return number;
      }
    }
    throw new CommandFailedException("%s has no data of any node; choose another folder with --data".formatted(folder));
  }

  private static boolean isKnown(Path folder, Set<String> removed, String id) throws IOException {
    return removed.contains(id) || DataDirectory.levelOf(folder.resolve(id)).isPresent();
  }
}
