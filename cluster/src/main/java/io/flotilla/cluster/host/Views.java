package io.flotilla.cluster.host;

import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.Contact;
import io.flotilla.cluster.registry.NodeEntry;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.sharding.ShardMap;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Creates views of the cluster: first from the configuration and the node's own record, later from the registry. */
public final class Views {
  private Views() {}

  /** The view of a node that knows only its configuration. Any contact may have a replica of the registry. */
  public static ClusterView configured(Collection<Contact> contacts) {
    SortedMap<String, String> addresses = new TreeMap<>();
    contacts.forEach(contact -> addresses.put(contact.id(), contact.address()));
    return new ClusterView(0, new TreeMap<>(Map.of(Registry.META, new TreeSet<>(addresses.keySet()))), addresses, ShardMap.FIRST);
  }

  /** Adds the nodes and groups of the node's record. Replicas may have moved since, so any node may be a member of these groups. */
  static ClusterView remembered(ClusterView view, NodeRecord record, FormerAddresses former) {
    SortedMap<String, String> addresses = new TreeMap<>(record.addresses());
    addresses.replaceAll((id, stored) -> former.isUsable(id, stored) ? stored : Contact.unknown(id).address());
    addresses.putAll(view.addresses());
    SortedMap<String, SortedSet<String>> members = new TreeMap<>();
    Stream.concat(Stream.of(Registry.META), record.replicas().keySet().stream())
        .forEach(groupId -> members.put(groupId, new TreeSet<>(addresses.keySet())));
    return new ClusterView(0, members, addresses, view.shards());
  }

  /** Adds the node's address, if the view lists the node without one. */
  static ClusterView introduced(ClusterView view, Contact node) {
    SortedMap<String, String> addresses = new TreeMap<>(view.addresses());
    addresses.replace(node.id(), Contact.unknown(node.id()).address(), node.address());
    return new ClusterView(view.version(), view.members(), addresses, view.shards());
  }

  /**
   * The groups and nodes of the registry. A configured address has priority until the registry's entry changes, because an operator may have moved
   * nodes while this one was down.
   *
   * @param before the registry that {@code view} was created from
   */
  static ClusterView registered(ClusterView view, Set<String> configuredNodes, FormerAddresses former, Registry before, Registry now) {
    SortedMap<String, SortedSet<String>> members = new TreeMap<>(now.groups().isEmpty() ? view.members() : Map.of());
    // Includes replicas that are being added or removed. Asking one too many only costs a message.
    now.groups().values().forEach(group -> members.put(group.id(), new TreeSet<>(group.replicas().keySet())));
    SortedMap<String, String> addresses = new TreeMap<>(view.addresses());
    for (NodeEntry node : now.nodes().values()) {
      NodeEntry known = before.nodes().get(node.id());
      if (node.state() == NodeState.REMOVED) {
        addresses.remove(node.id());
      } else if (!former.isUsable(node.id(), node.address())) {
        addresses.putIfAbsent(node.id(), Contact.unknown(node.id()).address());
      } else if (configuredNodes.contains(node.id()) && (known == null || known.address().equals(node.address()))) {
        addresses.putIfAbsent(node.id(), node.address());
      } else {
        addresses.put(node.id(), node.address());
      }
    }
    return new ClusterView(now.number(), members, addresses, now.shards());
  }
}
