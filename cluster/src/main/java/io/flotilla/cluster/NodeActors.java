package io.flotilla.cluster;

import io.flotilla.raft.actor.RaftPaths;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.raft.actor.ReplicaSupervisor;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Creates references to the actors of nodes from their paths. Only a reply shows whether the actor exists. Do not store the references: one to an
 * actor on this node becomes invalid when the actor stops. Addresses have the format of {@link ClusterView}. Thread-safe.
 */
public interface NodeActors {
  /** A replica. The receiver is its {@link ReplicaSupervisor}, which forwards messages to the {@link RaftPeer}. */
  ActorRef<RaftPeer.Command> replica(String address, String groupId);

  /** The same replica, but reached through the lane for large messages. */
  ActorRef<RaftPeer.Command> bulk(String address, String groupId);

  /** An actor that runs on every node, by its name. */
  <T> ActorRef<T> service(String address, String name);

  /**
   * Sends a message to a replica by the fastest way, which is the link to its node if there is one. The message may be
   * lost, or overtake another one.
   */
  default void sendToReplica(String address, String groupId, RaftPeer.Command message) {
    replica(address, groupId).tell(message);
  }

  /** The same for an actor that runs on every node. The message's class must be registered with Kryo. */
  default void sendToService(String address, String name, Object message) {
    service(address, name).tell(message);
  }

  /** The same actors, but references to an address that is not allowed at the moment lead to {@code nowhere}. */
  default NodeActors restrictedTo(Predicate<String> isAllowed, ActorRef<Object> nowhere) {
    NodeActors all = this;
    return new NodeActors() {
      @Override
      public ActorRef<RaftPeer.Command> replica(String address, String groupId) {
        return isAllowed.test(address) ? all.replica(address, groupId) : nowhere.narrow();
      }

      @Override
      public ActorRef<RaftPeer.Command> bulk(String address, String groupId) {
        return isAllowed.test(address) ? all.bulk(address, groupId) : nowhere.narrow();
      }

      @Override
      public <T> ActorRef<T> service(String address, String name) {
        return isAllowed.test(address) ? all.service(address, name) : nowhere.narrow();
      }

      @Override
      public void sendToReplica(String address, String groupId, RaftPeer.Command message) {
        if (isAllowed.test(address)) {
          all.sendToReplica(address, groupId, message);
        }
      }

      @Override
      public void sendToService(String address, String name, Object message) {
        if (isAllowed.test(address)) {
          all.sendToService(address, name, message);
        }
      }
    };
  }

  /**
   * Uses Pekko remoting.
   *
   * @param systemName the name of every node's actor system
   */
  static NodeActors remote(ActorSystem<?> system, String systemName) {
    PathResolver resolver = new PathResolver(system);
    String protocol = "pekko://" + systemName + "@";
    return new NodeActors() {
      @Override
      public ActorRef<RaftPeer.Command> replica(String address, String groupId) {
        return resolver.resolveActorRef(RaftPaths.replica(protocol + address, groupId));
      }

      @Override
      public ActorRef<RaftPeer.Command> bulk(String address, String groupId) {
        return resolver.resolveActorRef(RaftPaths.bulk(protocol + address, groupId));
      }

      @Override
      public <T> ActorRef<T> service(String address, String name) {
        return resolver.resolveActorRef(protocol + address + "/user/" + name);
      }
    };
  }
}
