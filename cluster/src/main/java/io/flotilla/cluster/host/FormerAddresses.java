package io.flotilla.cluster.host;

import io.flotilla.cluster.Contact;
import io.flotilla.cluster.registry.NodeEntry;
import io.flotilla.cluster.registry.Registry;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The stored addresses that a node must not use, because its folder may be a copy (decision 0127). They would lead to the
 * original cluster, which has the same id and would accept the copy's messages. Not thread-safe.
 */
final class FormerAddresses {
  private final SortedMap<String, String> byNode = new TreeMap<>();

  /** A node keeps its stored addresses if its own is unchanged, or if its configuration confirms one of them. */
  FormerAddresses(Contact self, Map<String, String> configured, Map<String, String> stored) {
    boolean hasMoved = !self.address().equals(stored.get(self.id()));
    boolean isAnyConfirmed = configured.entrySet().stream().anyMatch(stored.entrySet()::contains);
    if (hasMoved && !isAnyConfirmed) {
      byNode.putAll(stored);
    }
  }

  boolean isEmpty() {
    return byNode.isEmpty();
  }

  /** Whether the node may send to this address of another node. */
  boolean isUsable(String nodeId, String address) {
    return !Contact.isUnknown(address) && !address.equals(byNode.get(nodeId));
  }

  /** The node has reported that it is at this address. If that is the stored one, it has not moved. */
  void onIntroduced(Contact node) {
    byNode.remove(node.id(), node.address());
  }

  /** Keeps only the addresses that the registry still has. */
  void onRegistry(Registry registry) {
    if (!registry.nodes().isEmpty()) {
      byNode.keySet().retainAll(entriesIn(registry).stream().map(NodeEntry::id).toList());
    }
  }

  /** The entries that still have a former address. */
  List<NodeEntry> entriesIn(Registry registry) {
    return registry.currentNodes().stream().filter(node -> node.address().equals(byNode.get(node.id()))).toList();
  }
}
