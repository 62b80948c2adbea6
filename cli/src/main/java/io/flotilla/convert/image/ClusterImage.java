package io.flotilla.convert.image;

import io.flotilla.cluster.registry.Members;
import io.flotilla.kv.store.Versioned;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What a new cluster begins with.
 *
 * @param addresses by node. A member without an address registers when it starts
 * @param groups by id. They include {@code meta} and {@code g1}, which serves all keys
 * @param records by key, in the order of unsigned bytes. Not copied, because they may fill the memory
 * @param revision the latest revision that was given out
 */
public record ClusterImage(SortedMap<String, Address> addresses, SortedMap<String, Members> groups,
    SortedMap<byte[], Versioned> records, long revision) {

  /** Where a node's actor system listens, and the base URL of its REST API. */
  public record Address(String host, int port, Optional<String> http) {}

  /** The ids of all nodes. */
  public SortedSet<String> nodes() {
    SortedSet<String> nodes = new TreeSet<>(addresses.keySet());
    groups.values().forEach(members -> nodes.addAll(members.all()));
    return nodes;
  }
}
