package io.flotilla.node.link;

import io.flotilla.cluster.NodeActors;
import io.flotilla.raft.actor.RaftPaths;
import io.flotilla.raft.actor.RaftPeer;
import org.apache.pekko.actor.typed.ActorRef;

/** The actors of all nodes. The frequent messages to them use a link if there is one. */
public record LinkedActors(NodeLinks links, NodeActors remoting) implements NodeActors {
  @Override
  public ActorRef<RaftPeer.Command> replica(String address, String groupId) {
    return remoting.replica(address, groupId);
  }

  @Override
  public ActorRef<RaftPeer.Command> bulk(String address, String groupId) {
    return remoting.bulk(address, groupId);
  }

  @Override
  public <T> ActorRef<T> service(String address, String name) {
    return remoting.service(address, name);
  }

  @Override
  public void sendToReplica(String address, String groupId, RaftPeer.Command message) {
    if (!links.maybeSend(address, RaftPaths.replica("", groupId), message)) {
      remoting.sendToReplica(address, groupId, message);
    }
  }

  @Override
  public void sendToService(String address, String name, Object message) {
    if (!links.maybeSend(address, "/user/" + name, message)) {
      remoting.sendToService(address, name, message);
    }
  }
}
