package io.flotilla.raft.actor;

import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import java.util.Optional;

/**
 * The status of one replica, from its own point of view.
 *
 * @param role {@code follower}, {@code pre-candidate}, {@code candidate} or {@code leader}; {@code recovering} while it restores its log and
 *     state; {@code stopped} while it is stopped or waits for a restart
 * @param snapshotIndex last index that its latest durable snapshot covers
 * @param hasCaughtUp whether the replica has caught up with its leader
 * @param stateSizeBytes approximate size of the state machine in memory and of its records on disk
 * @param logSizeBytes approximate size of the log in memory
 * @param inFlightBytes size of the commands that are accepted but not yet applied
 * @param waitingReads number of reads that are not yet answered
 */
public record ReplicaStatus(String groupId, PeerId self, String role, Optional<PeerId> leaderId, long term, long commitIndex,
    long lastApplied, long lastIndex, long snapshotIndex, Membership membership, boolean hasCaughtUp, long stateSizeBytes,
    long logSizeBytes, long inFlightBytes, long waitingReads) {
  static final String RECOVERING = "recovering";
  static final String STOPPED = "stopped";

  public static boolean isLeader(String role) {
    return role.equals("leader");
  }

  public boolean isLeader() {
    return isLeader(role);
  }

  public boolean isRecovering() {
    return role.equals(RECOVERING);
  }

  public boolean isStopped() {
    return role.equals(STOPPED);
  }

  public boolean isRunning() {
    return !isRecovering() && !isStopped();
  }

  /** The status of a replica that is not running, or not yet. */
  static ReplicaStatus idle(String groupId, PeerId self, String role) {
    return new ReplicaStatus(groupId, self, role, Optional.empty(), 0, 0, 0, 0, 0, Membership.NONE, false, 0, 0, 0, 0);
  }
}
