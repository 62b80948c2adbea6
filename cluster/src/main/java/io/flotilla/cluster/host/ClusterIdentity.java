package io.flotilla.cluster.host;

import io.flotilla.cluster.ClusterId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a node knows about its place in a cluster. Addresses are those of actor systems, as {@code host:port}. Immutable.
 *
 * @param clusterId empty until the node has founded a cluster, or has learned the id from another node
 * @param isFounder whether the node founded the cluster, with its present data folder
 * @param isConfirmed whether the node has read its cluster's registry, or has asked its contacts and found nothing wrong
 * @param trusted the addresses whose nodes have shown that they belong to this cluster
 * @param unstamped the trusted addresses that have answered lately, and without the cluster's id
 * @param foreign the addresses whose nodes belong to another cluster
 * @param peers the trusted addresses that have answered lately. Empty while this node itself is not a member
 * @param refusals why the node must not serve clients. Empty if it may
 */
public record ClusterIdentity(Optional<ClusterId> clusterId, boolean isFounder, boolean isConfirmed, Set<String> trusted,
    Set<String> unstamped, Set<String> foreign, Set<String> peers, List<String> refusals) {
  /** The cluster identity of a node that has just started. */
  public static final ClusterIdentity UNKNOWN =
      new ClusterIdentity(Optional.empty(), false, false, Set.of(), Set.of(), Set.of(), Set.of(), List.of());

  public ClusterIdentity {
    trusted = Set.copyOf(trusted);
    unstamped = Set.copyOf(unstamped);
    foreign = Set.copyOf(foreign);
    peers = Set.copyOf(peers);
    refusals = List.copyOf(refusals);
  }
}
