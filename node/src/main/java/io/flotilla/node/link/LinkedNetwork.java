package io.flotilla.node.link;

import io.flotilla.raft.actor.ArteryNetwork;
import io.flotilla.raft.actor.Network;
import io.flotilla.raft.actor.RaftPaths;
import io.flotilla.raft.actor.RaftPeer;
import java.util.Optional;
import java.util.function.Function;

/** Sends the messages of one group over links. Large ones stay on remoting, so that heartbeats do not wait behind them. */
public final class LinkedNetwork implements Network {
  private final NodeLinks links;
  private final ArteryNetwork remoting;
  private final Function<String, Optional<String>> addresses;
  private final String receiver;

  /** {@code addresses} returns the address of a node by its id, or empty if messages must not go there. */
  public LinkedNetwork(NodeLinks links, ArteryNetwork remoting, String groupId, Function<String, Optional<String>> addresses) {
    this.links = links;
    this.remoting = remoting;
    this.addresses = addresses;
    this.receiver = RaftPaths.replica("", groupId);
  }

  @Override
  public void send(RaftPeer.PeerMessage message) {
    Optional<String> address = addresses.apply(message.to().node());
    boolean isSent = address.isPresent() && !remoting.isLarge(message.message()) && links.maybeSend(address.get(), receiver, message);
    if (!isSent) {
      remoting.send(message);
    }
  }

  @Override
  public void sendInBulk(RaftPeer.PeerMessage message) {
    remoting.sendInBulk(message);
  }
}
