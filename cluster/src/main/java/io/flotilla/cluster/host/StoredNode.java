package io.flotilla.cluster.host;

import io.flotilla.cluster.ClusterId;
import io.flotilla.codec.MalformedException;
import io.flotilla.raft.PeerId;
import java.util.List;
import java.util.Optional;

/**
 * What a stopped node has stored about itself, for tools that read data folders.
 *
 * @param cluster empty if the node has joined under level 1, and has not learned the id since
 * @param replicas without those that the node was deleting, because a part of their data may be gone
 */
public record StoredNode(String folderId, Optional<ClusterId> cluster, List<Replica> replicas) {
  /** {@code generation} tells the group from earlier and later groups with the same id. */
  public record Replica(String groupId, long generation, PeerId peer) {}

  /** Decodes the own record of the node with this id. */
  public static StoredNode decode(String nodeId, byte[] content) throws MalformedException {
    NodeRecord record = NodeRecord.CODEC.decode(content);
    return new StoredNode(record.folderId(), ClusterId.of(record.founders()), record.replicas().values().stream()
        .filter(replica -> !record.leaving().contains(replica.groupId()))
        .map(replica -> new Replica(replica.groupId(), replica.generation(), replica.on(nodeId))).toList());
  }
}
