package io.flotilla.backup.salvage;

import io.flotilla.cluster.ClusterId;
import io.flotilla.cluster.host.StoredNode;
import io.flotilla.cluster.registry.NodeEntry;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.ReplicaEntry;
import io.flotilla.kv.salvage.Meta;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that folders belong to one cluster. Otherwise the logs of different groups with the same name would be mixed. */
final class ClusterCheck {
  private static final String RULE = "The folders must belong to one cluster, but ";

  private ClusterCheck() {}

  static void requireOneId(Map<Path, StoredNode> nodes) throws IOException {
    Map<ClusterId, String> firsts = new LinkedHashMap<>();
    nodes.forEach((path, node) ->
        node.cluster().ifPresent(id -> firsts.putIfAbsent(id, "%s belongs to cluster %s".formatted(path, id))));
    if (firsts.size() > 1) {
      throw new IOException(RULE + String.join(", and ", firsts.values()));
    }
  }

  /** Otherwise the keys of a foreign base could replace those that have survived. */
  static void requireSame(Optional<String> ofFolders, Optional<String> ofBase, String base, boolean isTrusted) {
    if (ofFolders.isPresent() && ofBase.isPresent() && !ofFolders.equals(ofBase)) {
      throw new CommandFailedException("%s is of cluster %s, but the folders belong to cluster %s, so no backup was written. "
          .formatted(base, ofBase.get(), ofFolders.get()) + "Name a backup of this cluster, or leave out --base");
    }
    if ((ofFolders.isEmpty() || ofBase.isEmpty()) && !isTrusted) {
      throw new CommandFailedException(("nothing proves that %s is of this cluster, because %s no cluster id, so no backup was written. "
          + "If you are sure that it is, add --trust-base").formatted(base, ofBase.isEmpty() ? "it has" : "the folders have"));
    }
  }

  /**
   * Asks the registry, because a node that has joined under level 1 may not know its cluster's id.
   *
   * @return the folders that may belong to the others, although nothing proves it
   * @throws IOException a folder does not belong to the registry
   */
  static List<Path> unproven(Map<Path, StoredNode> nodes, Optional<Meta> meta) throws IOException {
    Map<Path, StoredNode> doubtful = new LinkedHashMap<>(nodes);
    doubtful.values().removeIf(node -> node.replicas().isEmpty());
    if (doubtful.size() <= 1 || doubtful.values().stream().allMatch(node -> node.cluster().isPresent())) {
      return List.of();
    }
    Set<String> registered = meta.map(found -> foldersOf(found.registry())).orElse(Set.of());
    boolean isIdRegistered =
        nodes.values().stream().anyMatch(node -> node.cluster().isPresent() && registered.contains(node.folderId()));
    doubtful.values()
        .removeIf(node -> registered.contains(node.folderId()) || (isIdRegistered && node.cluster().isPresent()));
    for (Map.Entry<Path, StoredNode> folder : doubtful.entrySet()) {
      if (meta.isPresent() && mustKnow(meta.get().registry(), folder.getValue())) {
        throw new IOException(
            RULE + "the registry in %s does not know %s".formatted(meta.get().election().winner().place(),
                folder.getKey()));
      }
    }
    return List.copyOf(doubtful.keySet());
  }

  /** A folder is registered before it gets a replica, and a replica has the registry's number of that moment. */
  private static boolean mustKnow(Registry registry, StoredNode node) {
    return node.replicas().stream().anyMatch(replica -> replica.peer().number() <= registry.number());
  }

  private static Set<String> foldersOf(Registry registry) {
    Stream<String> ofReplicas =
        registry.groups().values().stream().flatMap(group -> group.replicas().values().stream())
            .map(ReplicaEntry::homeFolderId);
    return Stream.concat(registry.nodes().values().stream().map(NodeEntry::folderId), ofReplicas)
        .collect(Collectors.toSet());
  }
}
