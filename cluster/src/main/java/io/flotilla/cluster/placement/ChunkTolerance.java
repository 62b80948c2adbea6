package io.flotilla.cluster.placement;

import io.flotilla.cluster.registry.GroupKinds;
import java.util.List;
import java.util.Set;

/**
 * Which nodes the file store needs in order to write chunks.
 *
 * @param retired the nodes that are drained or removed, and get no chunks
 * @param absent the nodes that are down, or whose disk is stalled
 */
public record ChunkTolerance(ChunkSurvey chunks, Set<String> retired, Set<String> absent) {
  /** The file store's group. */
  public static final String GROUP = GroupKinds.firstGroupOf("files");

  /** The file store acknowledges no write with fewer copies, unless its replication factor is 1. */
  private static final int MIN_COPIES = 2;

  /** If the store has no spare node, as with two data nodes and a witness, none counts as needed. No wait would change that. */
  public boolean needs(String node) {
    int minCopies = Math.min(chunks.copies(), MIN_COPIES);
    List<String> sites = chunks.nodes().keySet().stream().filter(site -> !retired.contains(site)).toList();
    List<String> writers = sites.stream().filter(site -> !absent.contains(site) && chunks.nodes().get(site).roomBytes() > 0).toList();
    return sites.size() > minCopies && writers.size() == minCopies && writers.contains(node);
  }
}
