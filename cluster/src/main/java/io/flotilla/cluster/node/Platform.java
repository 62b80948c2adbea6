package io.flotilla.cluster.node;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.NodeActors;
import io.flotilla.cluster.Reachability;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.host.HostCommand;
import io.flotilla.cluster.host.NodeGate;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.codec.Level;
import io.flotilla.persistence.DiskSpace;
import io.flotilla.persistence.DurableRecord;
import io.flotilla.raft.actor.ReplicaSpec;
import io.flotilla.raft.machine.LeveledStateMachine;
import io.flotilla.raft.machine.StateMachine;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;

/** What a node runs on during one start: a process with its disk and network, or a machine of the simulation. */
public interface Platform {
  ClientTime time();

  /** A random source whose numbers other nodes and later starts do not repeat. */
  RandomGenerator newRandom();

  /** Starts an actor, which all nodes can reach by its name. Works only while the node starts. */
  <T> ActorRef<T> spawn(Behavior<T> behavior, String name, Props props);

  /** The actors of all nodes, even those of other clusters. */
  NodeActors actors();

  /** The parent of this node's replicas. */
  ActorRef<HostCommand> host();

  /** Creates the node's gate. From then on, each message from another node must pass it. */
  NodeGate installGate(ClusterDirectory directory);

  /** Starts the failure detector. */
  Reachability watchNodes(NodeContext node, NodeGate gate);

  /** Where the node stores which replicas it has. */
  DurableRecord nodeRecord();

  /** Where the node stores which of its replicas are quarantined. */
  DurableRecord quarantineRecord();

  /**
   * Makes a durable copy of all replicas, and returns its place. Blocks.
   *
   * @throws java.io.UncheckedIOException the copy has failed
   */
  String copyReplicas();

  /** Whether the disk has room for more data. Thread-safe. */
  boolean hasRoom();

  /** Syncs a few bytes, and completes when the disk has answered. Does not block. */
  CompletionStage<?> probeDisk();

  /** How much more the disk can take. Empty if replicas cannot keep records there. Thread-safe. */
  OptionalLong recordRoomBytes();

  /** Empty if the disk's free space does not depend on the data, as in the simulation. */
  default Optional<DiskSpace> diskSpace() {
    return Optional.empty();
  }

  /** The simulation also plays older programs. */
  default int highestLevel() {
    return Level.HIGHEST;
  }

  /** Connects a replica to the platform's disk and network. */
  ReplicaSpec specify(ReplicaParts replica);

  /** Wraps a new state machine so that it follows its group's level. The simulation adds its laws here. */
  default StateMachine withLevels(String groupId, long generation, StateMachine machine) {
    return new LeveledStateMachine(machine, GroupKinds.firstLevelOf(groupId));
  }
}
