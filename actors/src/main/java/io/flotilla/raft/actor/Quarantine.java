package io.flotilla.raft.actor;

import io.flotilla.raft.PeerId;

/** Stops replicas permanently, and keeps their data. The methods are thread-safe, and do not block. */
public interface Quarantine {
  /** For a replica without a node around it. */
  Quarantine NONE = new Quarantine() {
    @Override
    public boolean holds(String groupId, PeerId replica) {
      return false;
    }

    @Override
    public void request(String groupId, PeerId replica, String reason) {}
  };

  /** Whether this replica of the local node must not start. */
  boolean holds(String groupId, PeerId replica);

  /** Asks the replica's node to quarantine it. A request to another node may be lost. */
  void request(String groupId, PeerId replica, String reason);
}
