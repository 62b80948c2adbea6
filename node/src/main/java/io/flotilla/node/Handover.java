package io.flotilla.node;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.NodeAnswer;
import io.flotilla.cluster.admin.ClusterAdmin;
import io.flotilla.cluster.admin.ClusterAdmin.GroupView;
import io.flotilla.cluster.admin.ClusterAdmin.ReplicaView;
import io.flotilla.cluster.health.ClusterHealth;
import io.flotilla.cluster.health.NodeCondition;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.raft.Effect;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.raft.actor.ReplicaStatus;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import scala.util.hashing.MurmurHash3;

/** Transfers a node's leaderships before the node stops. Otherwise its groups would have no leader until their election timeouts. */
final class Handover {
  /** An election takes about this long, so a longer wait would gain nothing. */
  private static final long LIMIT_MILLIS = 1_500;

  private Handover() {}

  /** Always completes successfully, because the node can also stop without a handover. */
  static CompletionStage<Done> run(NodeContext node, ClusterAdmin admin) {
    Set<String> nodes = node.directory().latest().addresses().keySet();
    return admin.groups()
        .thenCombine(Asks.gatherById(nodes, id -> node.health().conditionsOf(id, ClusterHealth.QUICK)), (groups, conditions) ->
            groups.stream().flatMap(group -> successor(group, node.self().id(), conditions).stream()
                .map(next -> transfer(node.system(), node.localReplica(group.id()), next))))
        .thenCompose(Asks::gather)
        .toCompletableFuture().orTimeout(LIMIT_MILLIS, TimeUnit.MILLISECONDS).handle((_, _) -> Done.getInstance());
  }

  /**
   * The working data voter with the longest log, because it has the least to catch up. A full one is the last choice, because it may
   * refuse writes. Ties are broken by a hash of group and node. Otherwise one node would lead nearly all groups after a rolling restart.
   */
  static Optional<String> successor(GroupView group, String self, Map<String, NodeAnswer<List<NodeCondition>>> conditions) {
    if (!group.leader().equals(Optional.of(self))) {
      return Optional.empty();
    }
    return group.replicas().stream().filter(replica -> !replica.node().equals(self) && group.voters().contains(replica.node()))
        .filter(replica -> !PeerId.isWitness(replica.node()))
        .filter(replica -> ClusterHealth.whyDisabled(conditions.getOrDefault(replica.node(), new NodeAnswer.Silent<>()), group.id()).isEmpty())
        .max(Comparator.comparing((ReplicaView replica) -> hasRoom(conditions.get(replica.node())))
            .thenComparingLong(ReplicaView::lastIndex)
            .thenComparingInt(replica -> MurmurHash3.stringHashing().hash(group.id() + replica.node())))
        .map(ReplicaView::node);
  }

  private static boolean hasRoom(NodeAnswer<List<NodeCondition>> conditions) {
    return conditions.orElse(List.of()).stream().noneMatch(NodeCondition::isFull);
  }

  /** Asks the replica directly. An operator's transfer reads the registry first, which would take too long for a hundred groups. */
  private static CompletionStage<Effect.ChangeOutcome> transfer(ActorSystem<?> system, ActorRef<RaftPeer.Command> leader, String node) {
    Duration limit = Duration.ofMillis(LIMIT_MILLIS);
    return Asks.<RaftPeer.Command, ReplicaStatus>ask(system, leader, RaftPeer.GetStatus::new, limit)
        .thenApply(status -> status.membership().voters().stream().filter(voter -> voter.node().equals(node)).findFirst().orElseThrow())
        .thenCompose(successor -> Asks.<RaftPeer.Command, Effect.ChangeOutcome>ask(system, leader,
            replyTo -> new RaftPeer.TransferLeadership(successor, replyTo), limit));
  }
}
