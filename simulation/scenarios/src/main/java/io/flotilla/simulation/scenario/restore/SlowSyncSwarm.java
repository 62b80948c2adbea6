package io.flotilla.simulation.scenario.restore;

import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.Slowdown;
import io.flotilla.simulation.world.World;
import java.util.List;
import java.util.random.RandomGenerator;

/** All syncs of a cluster with all services are slow. Each service must still take writes, also after a node is killed. */
public final class SlowSyncSwarm {
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  /** A register's two phases wait for up to two syncs each, and must fit into {@link Shelves#LIMIT}. */
  private static final int LONGEST_SYNC_MILLIS = 750;

  private SlowSyncSwarm() {}

  public static Scenario scenario() {
    return new Scenario("SWARM26", "AllServicesWithSlowSyncs", SlowSyncSwarm::play);
  }

  private static void play(World world) {
    RandomGenerator random = world.newRandom();
    ClusterSimulation nodes = ClusterSimulation.of(world, NODES.size(), NODES.size(), 2);
    int millis = random.nextInt(LONGEST_SYNC_MILLIS);
    Slowdown slow = new Slowdown(Slowdown.Part.SYNC, Delay.millis(millis / 2, millis));
    NODES.forEach(id -> world.node(id).slowdowns().begin(slow));
    FullCluster cluster = new FullCluster(world, nodes, NODES, false);
    cluster.untilDone(node -> cluster.files.on(node.id(), service -> {
      service.objects().createBucket(Shelves.BUCKET);
      return true;
    }));
    writeToEachService(cluster, "before");

    Node killed = cluster.anyOf(cluster.nodes);
    killed.crash();
    writeToEachService(cluster, "after");

    cluster.nodes.forEach(node -> node.slowdowns().endAll());
    killed.start();
  }

  private static void writeToEachService(FullCluster cluster, String name) {
    for (Shelf shelf : new Shelves(cluster).all()) {
      cluster.world.event("write to the service %s", shelf.part());
      cluster.untilDone(node -> shelf.put().send(node, name, "text"));
    }
  }
}
