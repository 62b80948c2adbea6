package io.flotilla.simulation.scenario.raft;

import io.flotilla.raft.PeerId;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.kv.KvSimulation;
import io.flotilla.simulation.world.Network;
import io.flotilla.simulation.world.Node;
import java.util.Collection;

/** Splits a group in two. */
public final class Sides {
  private Sides() {}

  /** Cuts all links between the two sides, in both directions. All other links are repaired. */
  public static void split(Simulation group, Collection<PeerId> some, Collection<PeerId> others) {
    Network network = group.world().network();
    network.heal();
    some.forEach(one -> others.forEach(other -> cut(network, group.node(one), group.node(other))));
  }

  /** Cuts the links between the client and these peers. */
  public static void keepFrom(Simulation group, KvSimulation.Client client, Collection<PeerId> peers) {
    peers.forEach(peer -> cut(group.world().network(), client.node(), group.node(peer)));
  }

  private static void cut(Network network, Node one, Node other) {
    network.cut(one, other);
    network.cut(other, one);
  }
}
