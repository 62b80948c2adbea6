package io.flotilla.raft.actor;

/** Sends messages to the other replicas of a group. Messages may be lost, duplicated or reordered. Raft tolerates all three. */
public interface Network {
  /** Sends a message without waiting for its delivery. Never blocks, and does not throw if the peer is unreachable. */
  void send(RaftPeer.PeerMessage message);

  /** Like {@link #send}, but apart from the other messages, so that heartbeats do not wait behind it. */
  default void sendInBulk(RaftPeer.PeerMessage message) {
    send(message);
  }
}
