package io.flotilla.cluster.node;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.Contact;
import io.flotilla.cluster.NodeActors;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.planner.PlannerClient;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.RaftClock;
import io.flotilla.raft.actor.RaftPeer;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;

/** What a node offers to its services. A service that takes time, randomness and messages only from here runs in the simulation. */
public final class NodeContext {
  private final Platform platform;
  private final Contact self;
  private final ClusterDirectory directory;
  private final NodeActors actors;
  private final GroupClient groups;

  NodeContext(Platform platform, Contact self, ClusterDirectory directory, NodeActors actors, GroupClient groups) {
    this.platform = platform;
    this.self = self;
    this.directory = directory;
    this.actors = actors;
    this.groups = groups;
  }

  public Contact self() {
    return self;
  }

  /** A witness's replicas are empty. Its services must fetch no data unless a client asks for it. */
  public boolean isWitness() {
    return PeerId.isWitness(self.id());
  }

  /** The groups and nodes, as far as this node knows them. */
  public ClusterDirectory directory() {
    return directory;
  }

  /** The actors of this cluster's nodes. */
  public NodeActors actors() {
    return actors;
  }

  /** Sends commands and queries to the leader of any group. */
  public GroupClient groups() {
    return groups;
  }

  public PlannerClient planner() {
    return PlannerClient.of(system(), directory, actors);
  }

  public ActorSystem<?> system() {
    return time().system();
  }

  public ClientTime time() {
    return platform.time();
  }

  public RaftClock clock() {
    return time().clock();
  }

  public RandomGenerator newRandom() {
    return platform.newRandom();
  }

  /** Starts an actor, which all nodes can reach by its name. Call this only while the service starts. */
  public <T> ActorRef<T> spawn(Behavior<T> behavior, String name) {
    return platform.spawn(behavior, name, Props.empty());
  }

  /** The same for an actor that uses the disk or computes for long. */
  public <T> ActorRef<T> spawnBlocking(Behavior<T> behavior, String name) {
    return platform.spawn(behavior, name, DispatcherSelector.blocking());
  }

  /** Sends a message to the actor with this name on a node. The message may be lost. */
  public void send(String node, String actor, Object message) {
    directory.latest().addressOf(node).ifPresent(address -> actors.service(address, actor).tell(message));
  }

  /** This node's replica of a group. If there is none, messages to it are lost. Do not store the reference. */
  public ActorRef<RaftPeer.Command> localReplica(String groupId) {
    return actors.replica(self.address(), groupId);
  }
}
