package io.flotilla.cli.local;

import io.flotilla.cli.common.ClusterPlan;
import io.flotilla.cli.common.CommandFailedException;
import io.flotilla.cli.common.LocalNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which nodes run on which ports, from the command's options and the data folder's earlier plan.
 *
 * @param nodes wanted number of nodes. A folder that has more keeps them
 * @param httpPort HTTP port of the first node; the others use the next ports
 * @param groups number of groups, if the cluster is new
 */
record ClusterPlanner(Optional<Integer> nodes, Optional<Integer> httpPort, int groups) {
  static final int DEFAULT_NODES = 3;
  static final int DEFAULT_HTTP_PORT = 8080;

  /**
   * Assigns ports to all nodes that are not running.
   *
   * @param removed the ids of removed nodes. They do not count. If more nodes are wanted, an id whose folder is gone is used again, and leaves
   *     this set
   * @throws CommandFailedException another program uses one of the HTTP ports
   */
  ClusterPlan plan(Path folder, List<LocalNode> running, Set<String> removed) throws IOException {
    Optional<ClusterPlan> before = ClusterPlan.read(folder);
    int known = before.map(plan -> plan.nodesWithout(removed).size()).orElse(0);
    int wanted = Math.max(nodes.orElse(known > 0 ? known : DEFAULT_NODES), known);
    ClusterPlan plan = before.orElseGet(() -> ClusterPlan.founding(wanted, groups));
    removed.stream().filter(id -> !Files.exists(folder.resolve(id))).limit(wanted - known).toList().forEach(removed::remove);
    Set<Integer> taken = new HashSet<>();
    plan.nodes().forEach(node -> taken.addAll(List.of(node.httpPort(), node.remotingPort())));
    for (int number = 1; number <= wanted + removed.size(); number++) {
      String id = "n" + number;
      if (!removed.contains(id) && running.stream().noneMatch(node -> node.id().equals(id))) {
        ClusterPlan.Node node = ports(plan, id, number, taken);
        taken.addAll(List.of(node.httpPort(), node.remotingPort()));
        plan = plan.with(node);
      }
    }
    return plan;
  }

  private ClusterPlan.Node ports(ClusterPlan plan, String id, int number, Set<Integer> taken) {
    Optional<ClusterPlan.Node> before = plan.find(id);
    int http = httpPort.map(first -> first + number - 1)
        .or(() -> before.map(ClusterPlan.Node::httpPort))
        .orElseGet(() -> firstHttpPort(plan) + number - 1);
    if (!Ports.isFree(http)) {
      throw new CommandFailedException("port %d, for HTTP on %s, is in use by another program; choose other ports with --http-port"
          .formatted(http, id));
    }
    int remoting = before.map(ClusterPlan.Node::remotingPort).filter(Ports::isFree)
        .orElseGet(() -> Ports.forRemoting(http, taken));
    return new ClusterPlan.Node(id, http, remoting);
  }

  private static int firstHttpPort(ClusterPlan plan) {
    return plan.find("n1").map(ClusterPlan.Node::httpPort).orElse(DEFAULT_HTTP_PORT);
  }
}
