package io.flotilla.raft.actor;

import io.flotilla.raft.PeerId;
import io.flotilla.raft.Progress;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import io.flotilla.raft.actor.RaftPeer.PeerMessage;

/** Addresses a replica's messages to its peers, and keeps large ones from delaying heartbeats. */
record PeerSender(ReplicaSpec replica) {
  void send(RaftState state, PeerId to, RaftMessage message) {
    send(to, message, isSlow(state, to, message));
  }

  void sendInBulk(PeerId to, RaftMessage message) {
    send(to, message, true);
  }

  private void send(PeerId to, RaftMessage message, boolean inBulk) {
    RaftMessage sent = to.isWitness() && message instanceof RaftMessage.AppendEntries append ? append.withoutPayloads() : message;
    PeerMessage addressed = new PeerMessage(to, sent, replica.hasRoom().getAsBoolean());
    if (inBulk) {
      replica.network().sendInBulk(addressed);
    } else {
      replica.network().send(addressed);
    }
  }

  /** Whether this is one entry that alone fills the follower's window. No later append can overtake it, because they all wait for its answer. */
  private static boolean isSlow(RaftState state, PeerId to, RaftMessage message) {
    if (!(message instanceof RaftMessage.AppendEntries append && append.entries().size() == 1 && state.role() instanceof Role.Leader leader)) {
      return false;
    }
    Progress progress = leader.followers().get(to);
    return progress != null && append.entries().getFirst().sizeBytes() > progress.pace().windowBytes(state.settings());
  }
}
