package io.flotilla.cluster.host;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.ClusterId;
import io.flotilla.cluster.client.ViewProtocol;
import io.flotilla.codec.Level;
import io.flotilla.persistence.FolderLevel;
import io.flotilla.persistence.kryo.MessageGate;
import io.flotilla.persistence.kryo.MessageRefusal;
import io.flotilla.raft.actor.RaftClientProtocol.Requests;
import io.flotilla.raft.actor.RaftPeer;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Keeps the messages of other clusters away from a node. Each message carries the id of its sender's cluster. Programs
 * of level 1 send no id, so the gate judges them by the node's {@link Standing}. Thread-safe.
 */
public final class NodeGate implements MessageGate {
  private final ClusterDirectory directory;
  private final FolderLevel folder;
  private volatile Standing standing = Standing.UNKNOWN;

  public NodeGate(ClusterDirectory directory, FolderLevel folder) {
    this.directory = directory;
    this.folder = folder;
  }

  public Standing standing() {
    return standing;
  }

  public FolderLevel folder() {
    return folder;
  }

  void publish(Standing next) {
    standing = next;
  }

  /** Whether the node may take views from this address. A view from another cluster would redirect its replicas. */
  public boolean isTrusted(String address) {
    return standing.trusted().contains(address);
  }

  /** Whether the node may send requests to this address. A foreign node of level 1 would carry them out. */
  public boolean mayAsk(String address) {
    return !standing.foreign().contains(address);
  }

  /** Whether the node's replicas may send to this address. Without an id on the message, the receiver cannot check it. */
  public boolean mayReplicateTo(String address) {
    return standing.clusterId().isPresent() ? mayAsk(address) : isTrusted(address);
  }

  @Override
  public OptionalLong stamp() {
    return ClusterId.stampOf(standing.clusterId());
  }

  @Override
  public Optional<MessageRefusal> refusalOf(Object message, OptionalLong stamp) {
    Optional<ClusterId> own = standing.clusterId();
    if (isIntroduction(message)) {
      return Optional.empty();
    }
    if (own.isPresent() && stamp.isPresent()) {
      return own.get().value() == stamp.getAsLong() ? Optional.empty()
          : Optional.of(MessageRefusal.of("refused a message from cluster %s, because this node belongs to cluster %s"
              .formatted(new ClusterId(stamp.getAsLong()), own.get())));
    }
    return refusalWithoutIds(message, stamp);
  }

  /** Nodes and clients learn from these messages which cluster is at an address. */
  private static boolean isIntroduction(Object message) {
    return message instanceof GroupManager.GetOrigin || message instanceof GroupManager.Origin
        || message instanceof ViewProtocol.GetView;
  }

  /** Clients of level 1 must keep working, so their requests are admitted at every level. */
  private Optional<MessageRefusal> refusalWithoutIds(Object message, OptionalLong stamp) {
    if (stamp.isEmpty() && folder.level() > Level.FIRST && !(message instanceof Requests)) {
      return Optional.of(MessageRefusal.of("refused a message without a cluster's id, because this node is at level " + folder.level()));
    }
    if (message instanceof RaftPeer.PeerMessage received) {
      String sender = received.message().from().node();
      return directory.latest().addressOf(sender).filter(this::isTrusted).isPresent() ? Optional.empty()
          : Optional.of(MessageRefusal.expected(sender + " has not shown yet that it belongs to this cluster"));
    }
    return Optional.empty();
  }
}
