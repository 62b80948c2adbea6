package io.flotilla.zookeeper;

import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.Service;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.zookeeper.gateway.Gateway;
import io.flotilla.zookeeper.gateway.GatewayEvents;
import io.flotilla.zookeeper.gateway.GatewaySettings;
import io.flotilla.zookeeper.gateway.TreeClient;
import io.flotilla.zookeeper.tree.TreeStateMachine;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** The tree's group and a node's gateway to it. It uses only its {@link NodeContext}, so it runs on real and on simulated nodes. */
public final class ZooKeeperService implements Service {
  private final TreeStateMachine.Limits limits;
  private final Optional<Gateway> gateway;

  private ZooKeeperService(TreeStateMachine.Limits limits, Optional<Gateway> gateway) {
    this.limits = limits;
    this.gateway = gateway;
  }

  /** A node without the port creates no group. It can still have a replica of the tree, if other nodes have the port. */
  public static ZooKeeperService withoutGateway() {
    return new ZooKeeperService(TreeStateMachine.Limits.USUAL, Optional.empty());
  }

  /**
   * Starts the gateway.
   *
   * @param wallClock only for {@code ctime} and {@code mtime}
   * @param limits for this node's replica
   */
  public static ZooKeeperService start(NodeContext node, GatewaySettings settings, InstantSource wallClock, GatewayEvents events,
      TreeStateMachine.Limits limits) {
    return new ZooKeeperService(limits, Optional.of(Gateway.start(node, settings, wallClock, events)));
  }

  public Optional<Gateway> gateway() {
    return gateway;
  }

  @Override
  public Map<String, MachineFactory> kinds() {
    return Map.of(GroupKinds.of(TreeClient.GROUP), (_, _) -> new TreeStateMachine(limits));
  }

  @Override
  public SortedSet<String> wantedGroups() {
    return new TreeSet<>(gateway.map(_ -> TreeClient.GROUP).stream().toList());
  }
}
