package io.flotilla.simulation.cluster;

import io.flotilla.cluster.NodeActors;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;

/** Connects a node to the actors of all nodes, including its own, over the simulated network. */
public final class SimulatedActors implements NodeActors {
  private final World world;
  private final Node from;
  private final Function<String, Node> byAddress;
  private final Map<String, ActorRef<Object>> known = new HashMap<>();

  public SimulatedActors(World world, Node from, Function<String, Node> byAddress) {
    this.world = world;
    this.from = from;
    this.byAddress = byAddress;
  }

  @Override
  public ActorRef<RaftPeer.Command> replica(String address, String groupId) {
    return service(address, Simulation.service(groupId));
  }

  @Override
  public ActorRef<RaftPeer.Command> bulk(String address, String groupId) {
    return replica(address, groupId);
  }

  @Override
  public <T> ActorRef<T> service(String address, String name) {
    Node to = byAddress.apply(address);
    return known.computeIfAbsent(address + "/" + name, _ -> world.ref("to-" + address, message -> {
      if (to == from) {
        to.deliver(name, message);
      } else if (to != null) {
        world.network().send(from, to, name, message);
      }
    })).unsafeUpcast();
  }
}
