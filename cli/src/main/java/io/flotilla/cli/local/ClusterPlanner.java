package io.flotilla.cli.local;

import io.flotilla.cli.common.ClusterPlan;
import io.flotilla.cli.common.LocalNode;
import io.flotilla.node.NodeIds;
import io.flotilla.work.CommandFailedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Decides which nodes run on which ports, from the command's options and the data folder's earlier plan.
 *
 * @param nodes wanted number of data nodes. A folder that has more keeps them
 * @param httpPort HTTP port of the first node; the others use the next ports
 * @param groups number of groups, if the cluster is new
 * @param witness whether a witness is added if the folder has none
 */
record ClusterPlanner(Optional<Integer> nodes, Optional<Integer> httpPort, int groups, boolean witness) {
  static final int DEFAULT_NODES = 3;
  static final int DEFAULT_NODES_WITH_WITNESS = 2;
  static final int DEFAULT_HTTP_PORT = 8080;

  /**
   * Assigns ports to all nodes that are not running.
   *
   * @param removed the ids of removed nodes. They do not count. If more nodes are wanted, an id whose folder is gone is used again, and leaves
   *     this set
   * @throws CommandFailedException another program uses one of the HTTP ports
   */
  ClusterPlan plan(Path folder, Optional<ClusterPlan> before, List<LocalNode> running, Set<String> removed) {
    int known = before.map(plan -> plan.dataNodesWithout(removed).size()).orElse(0);
    int usual = witness ? DEFAULT_NODES_WITH_WITNESS : DEFAULT_NODES;
    int wanted = Math.max(nodes.orElse(known > 0 ? known : usual), known);
    ClusterPlan plan = before.orElseGet(() -> ClusterPlan.founding(wanted, groups));
    removed.stream().filter(id -> !NodeIds.isWitness(id) && !Files.exists(folder.resolve(id)))
        .limit(wanted - known).toList().forEach(removed::remove);
    Set<Integer> taken = new HashSet<>();
    plan.nodes().forEach(node -> taken.addAll(List.of(node.httpPort(), node.remotingPort())));
    List<String> ids = ids(plan, wanted, removed);
    for (int number = 1; number <= ids.size(); number++) {
      String id = ids.get(number - 1);
      if (!removed.contains(id) && running.stream().noneMatch(node -> node.id().equals(id))) {
        ClusterPlan.Node node = ports(plan, id, number, taken);
        taken.addAll(List.of(node.httpPort(), node.remotingPort()));
        plan = plan.with(node);
      }
    }
    return before.isPresent() ? plan : plan.withFounders(ids);
  }

  /** All ids in the order of their numbers, with the removed ones. A new witness comes last. */
  private List<String> ids(ClusterPlan plan, int dataNodes, Set<String> removed) {
    int count = dataNodes + removed.size() + (witness || plan.witnessWithout(removed).isPresent() ? 1 : 0);
    boolean addsWitness = witness && plan.witnessWithout(removed).isEmpty();
    return IntStream.rangeClosed(1, count).mapToObj(number -> {
      String asWitness = "n" + number + NodeIds.WITNESS_SUFFIX;
      return plan.find(asWitness).isPresent() || (addsWitness && number == count) ? asWitness : "n" + number;
    }).toList();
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
