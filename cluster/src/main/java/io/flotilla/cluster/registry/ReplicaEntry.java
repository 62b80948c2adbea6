package io.flotilla.cluster.registry;

import io.flotilla.raft.PeerId;

/**
 * A replica on a node.
 *
 * @param number distinguishes it from earlier replicas of the group on the same node; see {@link PeerId}
 * @param folderId the data folder that contains the replica. If the node has another folder now, the replica is lost
 */
public record ReplicaEntry(long number, String folderId) {
  /** No folder's id begins like this. So a quarantined replica counts as lost, and a repair replaces it. */
  private static final String QUARANTINED = "quarantined in ";

  /** The id of the folder that has the data, even if the replica is quarantined. */
  public String homeFolderId() {
    return isQuarantined() ? folderId.substring(QUARANTINED.length()) : folderId;
  }

  boolean isQuarantined() {
    return folderId.startsWith(QUARANTINED);
  }

  ReplicaEntry quarantined() {
    return new ReplicaEntry(number, QUARANTINED + homeFolderId());
  }
}
