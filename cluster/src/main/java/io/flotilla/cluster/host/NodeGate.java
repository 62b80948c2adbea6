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
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps the messages of other clusters away from a node. Each message carries the id of its sender's cluster. Programs
 * of level 1 send no id, so the gate judges them by the node's {@link ClusterIdentity}. Thread-safe.
 *
 * <p>The simulation extends this class to play a program of level 1.
 */
public class NodeGate implements MessageGate {
  private final ClusterDirectory directory;
  private final FolderLevel folder;
  /** The data folders whose latest origin came with a stamp. */
  private final Set<String> stampingFolders = ConcurrentHashMap.newKeySet();
  private volatile ClusterIdentity identity = ClusterIdentity.UNKNOWN;

  public NodeGate(ClusterDirectory directory, FolderLevel folder) {
    this.directory = directory;
    this.folder = folder;
  }

  public ClusterIdentity identity() {
    return identity;
  }

  public FolderLevel folder() {
    return folder;
  }

  void publish(ClusterIdentity next) {
    identity = next;
  }

  boolean cameWithStamp(GroupManager.Origin origin) {
    return stampingFolders.contains(origin.folderId());
  }

  /** Whether the node may take views from this address. A view from another cluster would redirect its replicas. */
  public boolean isTrusted(String address) {
    return identity.trusted().contains(address);
  }

  /** Whether the node may send requests to this address. A foreign node of level 1 would carry them out. */
  public boolean mayAsk(String address) {
    return !identity.foreign().contains(address);
  }

  /** Whether the node's replicas may send to this address. Without an id on the message, the receiver cannot check it. */
  public boolean mayReplicateTo(String address) {
    return identity.clusterId().isPresent() ? mayAsk(address) : isTrusted(address);
  }

  @Override
  public OptionalLong stamp() {
    return ClusterId.stampOf(identity.clusterId());
  }

  @Override
  public Optional<MessageRefusal> refusalOf(Object message, OptionalLong stamp) {
    Optional<ClusterId> own = identity.clusterId();
    // Nodes and clients learn from these three messages which cluster is at an address, so any stamp is admitted.
    if (message instanceof GroupManager.GetOrigin) {
      return Optional.empty();
    }
    if (message instanceof GroupManager.Origin origin) {
      boolean _ = stamp.isPresent() ? stampingFolders.add(origin.folderId()) : stampingFolders.remove(origin.folderId());
      return Optional.empty();
    }
    if (message instanceof ViewProtocol) {
      // The view of a refused node could bind a client to the wrong cluster, or send it to a foreign node.
      return unless(identity.isConfirmed() && identity.refusals().isEmpty(), "this node cannot vouch for its view");
    }
    if (own.isPresent() && stamp.isPresent()) {
      return own.get().value() == stamp.getAsLong() ? Optional.empty()
          : Optional.of(MessageRefusal.of("refused a message from cluster %s, because this node belongs to cluster %s"
              .formatted(new ClusterId(stamp.getAsLong()), own.get())));
    }
    return refusalWithoutIds(message, stamp);
  }

  private Optional<MessageRefusal> refusalWithoutIds(Object message, OptionalLong stamp) {
    if (message instanceof Requests) { // A node that does not know the id yet learns it from the registry.
      return unless(identity.isConfirmed(), "this node may have the data of another cluster");
    }
    if (stamp.isEmpty() && folder.level() > Level.FIRST) {
      String reason = "refused a message without a cluster's id, because this node is at level " + folder.level();
      // A starting node may ask and answer before it knows the id. But a replica without one belongs to a program of level 1.
      return Optional.of(message instanceof RaftPeer.PeerMessage ? MessageRefusal.of(reason) : MessageRefusal.expected(reason));
    }
    if (message instanceof RaftPeer.PeerMessage received) {
      // A foreign node may have the name of one of ours. If ours stamps its messages, it has not sent this one.
      Set<String> senders = stamp.isEmpty() ? identity.unstamped() : identity.trusted();
      Optional<String> address = directory.latest().addressOf(received.message().from().node());
      return unless(address.filter(senders::contains).isPresent(), "the sender has not shown that it belongs to this cluster");
    }
    return Optional.empty();
  }

  /** These refusals also occur while nodes start. If they last, the node's cluster identity says why. */
  private static Optional<MessageRefusal> unless(boolean isAdmitted, String reason) {
    return isAdmitted ? Optional.empty() : Optional.of(MessageRefusal.expected(reason));
  }
}
