package io.flotilla.cluster;

import io.flotilla.cluster.sharding.ShardMap;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The groups, their nodes and the nodes' addresses, as one node knows them. Immutable.
 *
 * @param version grows with each change, so that the newer of two views can be kept
 * @param members by group, the nodes with a replica, whether voter or learner
 * @param addresses by node, the address of its actor system as {@code host:port}
 * @param shards the groups that serve the keys. If this is outdated, the groups themselves redirect the client
 */
public record ClusterView(long version, SortedMap<String, SortedSet<String>> members, SortedMap<String, String> addresses,
    ShardMap shards) {
  public static final ClusterView EMPTY = new ClusterView(-1, new TreeMap<>(), new TreeMap<>(), ShardMap.FIRST);

  public ClusterView {
    SortedMap<String, SortedSet<String>> copy = new TreeMap<>();
    members.forEach((group, nodes) -> copy.put(group, Collections.unmodifiableSortedSet(new TreeSet<>(nodes))));
    members = Collections.unmodifiableSortedMap(copy);
    addresses = Collections.unmodifiableSortedMap(new TreeMap<>(addresses));
  }

  /** Whether the group is gone. False if this view is older than the group, or from before the cluster was founded. */
  public boolean hasRemoved(String group, long generation) {
    return version > generation && members.containsKey(shards.shards().getFirst().group()) && !members.containsKey(group);
  }

  public Optional<String> addressOf(String node) {
    return Optional.ofNullable(addresses.get(node));
  }
}
