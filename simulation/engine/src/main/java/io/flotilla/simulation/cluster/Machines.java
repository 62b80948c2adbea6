package io.flotilla.simulation.cluster;

import io.flotilla.cluster.Contact;
import io.flotilla.raft.PeerId;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.util.HashMap;
import java.util.Map;

/** The machines of a run, with their addresses. Several clusters may share them, and a machine may change its cluster. */
final class Machines {
  private static final int FIRST_PORT = 7000;

  private record Assigned(ClusterSimulation cluster, Installation installation) {}

  private final Map<String, Node> byAddress = new HashMap<>();
  private final Map<String, Assigned> assigned = new HashMap<>();

  /** Adds the machines n1 to n{@code count}, each with today's program and the cluster's configuration. */
  void add(World world, int count, ClusterSimulation cluster) {
    for (int number = 1; number <= count; number++) {
      String name = world.idOf(number);
      assign(name, cluster, Installation.of(name));
      byAddress.put(contactOf(name).address(), world.addNode(name, this::start));
    }
  }

  void assign(String machine, ClusterSimulation cluster, Installation installation) {
    assigned.put(machine, new Assigned(cluster, installation));
  }

  private void start(Node node) {
    clusterOf(node).run(node, assigned.get(node.id()).installation());
  }

  /** The cluster whose data the machine has. */
  ClusterSimulation clusterOf(Node node) {
    return assigned.get(node.id()).cluster();
  }

  /** Null if no machine has the address. */
  Node at(String address) {
    return byAddress.get(address);
  }

  static int numberOf(String machine) {
    return Integer.parseInt(machine.substring(1).replace(PeerId.WITNESS_SUFFIX, ""));
  }

  static Contact contactOf(String machine) {
    return new Contact(machine, "127.0.0.1", FIRST_PORT + numberOf(machine));
  }
}
