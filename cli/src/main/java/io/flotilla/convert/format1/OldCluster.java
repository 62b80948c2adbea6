package io.flotilla.convert.format1;

import io.flotilla.cluster.registry.Members;
import io.flotilla.convert.image.ClusterImage;
import io.flotilla.convert.image.Progress;
import io.flotilla.persistence.rocksdb.Format1Database;
import io.flotilla.raft.EntryLog;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the folders of a stopped cluster contain.
 *
 * @param source the node whose replica the keys are from
 * @param droppedGroups groups without a majority in the folders. They had no keys, because only {@code g1} had any
 */
public record OldCluster(ClusterImage image, String source, List<String> droppedGroups) {
  private static final String META = "meta";
  private static final String KEYS = "g1";

  /**
   * Reads the folders.
   *
   * @param folders by node
   * @throws IOException a folder is damaged or of another cluster, or the folders are no majority
   */
  public static OldCluster read(SortedMap<String, Path> folders, Progress progress) throws IOException {
    List<Format1Database> databases = new ArrayList<>();
    try {
      SortedMap<String, OldNode> nodes = new TreeMap<>();
      for (Map.Entry<String, Path> folder : folders.entrySet()) {
        progress.begin("Checking " + folder.getValue(), 1);
        databases.add(OldNode.openDatabase(folder.getValue()));
        nodes.put(folder.getKey(), OldNode.read(folder.getKey(), folder.getValue(), databases.getLast()));
      }
      return of(nodes, progress);
    } finally {
      databases.forEach(Format1Database::close);
    }
  }

  private static OldCluster of(SortedMap<String, OldNode> nodes, Progress progress) throws IOException {
    SortedMap<String, Election> elections = elections(nodes.values());
    OldNode meta = nodes.get(electionOf(META, elections).candidate());
    OldRegistry registry = OldNode.reading(meta.folder(), () -> OldRegistry.of(meta.replicas().get(META)));
    for (OldNode node : nodes.values()) {
      requireSameCluster(node, meta, registry);
    }
    requireMajority(KEYS, elections);
    requireMajority(META, elections);

    OldNode source = nodes.get(elections.get(KEYS).candidate());
    OldReplica keys = source.replicas().get(KEYS);
    progress.begin("Reading the keys of " + source.id(), keys.sizeBytes());
    OldStore store = OldNode.reading(source.folder(), () -> OldStore.of(keys, progress));

    SortedMap<String, Members> groups = new TreeMap<>();
    List<String> dropped = new ArrayList<>();
    elections.forEach((group, election) -> {
      if (election.isWon()) {
        groups.put(group, membersOf(election.log().membership()));
      } else {
        dropped.add(group);
      }
    });
    ClusterImage image = new ClusterImage(registry.addresses(), groups, store.records(), store.revision());
    return new OldCluster(image, source.id(), dropped);
  }

  private static SortedMap<String, Election> elections(Collection<OldNode> nodes) {
    SortedMap<String, SortedMap<String, EntryLog>> logs = new TreeMap<>();
    nodes.forEach(node -> node.replicas().forEach((group, replica) ->
        logs.computeIfAbsent(group, _ -> new TreeMap<>()).put(node.id(), replica.log())));
    SortedMap<String, Election> elections = new TreeMap<>();
    logs.forEach((group, byNode) -> elections.put(group, Election.among(byNode)));
    return elections;
  }

  private static Election electionOf(String group, SortedMap<String, Election> elections) throws IOException {
    if (!elections.containsKey(group)) {
      throw new IOException("too few folders: none has a replica of %s. Name the folders of all nodes".formatted(group));
    }
    return elections.get(group);
  }

  /**
   * Format 1 has no cluster id, but the registry has the id of each node's folder. Only a founder can have data before
   * it is registered.
   */
  private static void requireSameCluster(OldNode node, OldNode meta, OldRegistry registry) throws IOException {
    String registered = registry.folderIds().get(node.id());
    boolean isKnown = registered == null
        ? meta.replicas().get(META).log().membership().isVoter(PeerId.of(node.id()))
        : registered.equals(node.folderId());
    if (node.hasData() && !isKnown) {
      String expected = registered == null ? "no folder" : registered;
      throw new IOException(("%s and %s belong to different clusters, or the first is an earlier folder of %s. "
          + "Its id is %s, but the second has registered %s for this node")
          .formatted(node.folder(), meta.folder(), node.id(), node.folderId(), expected));
    }
  }

  private static void requireMajority(String group, SortedMap<String, Election> elections) throws IOException {
    Election election = electionOf(group, elections);
    Membership members = election.log().membership();
    if (!election.isWon()) {
      String voters = members.voters() + (members.isJoint() ? " and of " + members.outgoing() : "");
      throw new IOException(("too few folders: %s needs the data of a majority of %s, but only %s have any here. "
          + "The others may have later writes, so name the folders of all nodes")
          .formatted(group, voters, election.voters()));
    }
  }

  /** A joint membership ends with its new half, as the group's next leader would have ended it. */
  private static Members membersOf(Membership membership) {
    return Members.of(membership.voters().stream().map(PeerId::node).toList(),
        membership.learners().stream().map(PeerId::node).toList());
  }
}
