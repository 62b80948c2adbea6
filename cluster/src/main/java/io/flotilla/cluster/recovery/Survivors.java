package io.flotilla.cluster.recovery;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.NodeActors;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.raft.actor.SizedStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/** Reaches the replicas on the nodes that are not lost. Any message may be lost. */
final class Survivors {
  private static final Duration STATUS_LIMIT = Duration.ofSeconds(1);

  private final Map<String, String> addresses;
  private final NodeActors actors;
  private final ActorSystem<?> system;

  Survivors(SortedMap<String, String> allAddresses, Set<String> lost, NodeActors actors, ActorSystem<?> system) {
    this.addresses = new TreeMap<>(allAddresses);
    this.addresses.keySet().removeAll(lost);
    this.actors = actors;
    this.system = system;
  }

  Set<String> nodes() {
    return addresses.keySet();
  }

  /** The statuses of the group's replicas on these nodes. Replicas that do not reply in time are left out. */
  CompletionStage<List<SizedStatus>> statuses(String groupId, Set<String> nodes) {
    return Asks.gatherPresent(replicas(groupId, nodes)
            .map(replica -> Asks.<RaftPeer.Command, SizedStatus>maybeAsk(system, replica, RaftPeer.GetSizedStatus::new, STATUS_LIMIT)));
  }

  /** Sends the names of the lost nodes to the group's replicas on {@code nodes}. They replace earlier names. */
  void declare(String groupId, Set<String> nodes, SortedSet<String> lost) {
    replicas(groupId, nodes).forEach(replica -> replica.tell(new RaftPeer.DeclareLost(lost)));
  }

  private Stream<ActorRef<RaftPeer.Command>> replicas(String groupId, Set<String> nodes) {
    return nodes.stream().filter(addresses::containsKey).map(node -> actors.replica(addresses.get(node), groupId));
  }
}
