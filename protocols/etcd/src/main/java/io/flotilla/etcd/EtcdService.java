package io.flotilla.etcd;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.Service;
import io.flotilla.cluster.quota.MeteredStore;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.etcd.gateway.EtcdGroup;
import io.flotilla.etcd.gateway.Gateway;
import io.flotilla.etcd.store.EtcdMachine;
import io.flotilla.etcd.store.PageLimits;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;

/**
 * The group of etcd's keys, and a node's gateway to it. It uses only its {@link NodeContext}, so it runs on real and on
 * simulated nodes.
 */
public final class EtcdService implements Service {
  private final PageLimits limits;
  private final Optional<Gateway> gateway;
  private final Announcement announcement;
  private final MeteredStore meters;

  private EtcdService(NodeContext node, PageLimits limits, Optional<Gateway> gateway, String url) {
    this.limits = limits;
    this.gateway = gateway;
    announcement = Announcement.start(node, url);
    meters = new EtcdMeters(new EtcdGroup(node.groups(), MeteredStore.LIMIT));
  }

  /** A node without the port creates no group. It can still have a replica, if other nodes have the port. */
  public static EtcdService withoutGateway(NodeContext node) {
    return new EtcdService(node, PageLimits.USUAL, Optional.empty(), "");
  }

  /** {@code url} is that of the node's port, for the list of members. {@code limits} are for this node's replica. */
  public static EtcdService withGateway(NodeContext node, Gateway gateway, String url, PageLimits limits) {
    return new EtcdService(node, limits, Optional.of(gateway), url);
  }

  @Override
  public Map<String, MachineFactory> kinds() {
    return Map.of(GroupKinds.of(EtcdGroup.ID), (_, _) -> new EtcdMachine(limits));
  }

  @Override
  public SortedSet<String> wantedGroups() {
    return new TreeSet<>(gateway.map(_ -> EtcdGroup.ID).stream().toList());
  }

  @Override
  public Optional<MeteredStore> meteredStore() {
    return Optional.of(meters);
  }

  @Override
  public List<String> whyNotReady() {
    return gateway.isEmpty() || (announcement.isDone() && gateway.get().hasSeenLeader())
        ? List.of()
        : List.of("%s does not list this node's port yet".formatted(EtcdGroup.ID));
  }

  @Override
  public CompletionStage<?> stop() {
    announcement.stop();
    return completedFuture(null);
  }
}
