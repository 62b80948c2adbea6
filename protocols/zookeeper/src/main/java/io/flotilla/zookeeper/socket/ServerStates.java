package io.flotilla.zookeeper.socket;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.raft.actor.ReplicaStatus;
import io.flotilla.zookeeper.gateway.Gateway;
import io.flotilla.zookeeper.gateway.TreeClient;
import io.flotilla.zookeeper.gateway.TreeOutcome;
import io.flotilla.zookeeper.tree.TreeQuery;
import io.flotilla.zookeeper.tree.TreeReply;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Gathers a node's {@link ServerState}. Thread-safe. */
public record ServerStates(NodeContext node, Gateway gateway, AnswerLatencies latencies) {
  private static final Duration TREE_LIMIT = Duration.ofSeconds(2);
  private static final Duration REPLICA_LIMIT = Duration.ofMillis(500);

  /**
   * Empty if this node is stalled, or the tree does not answer. The query is linearizable, so a node that is cut off does not seem to
   * serve. A state does not arrive on an event loop, because {@code mntr} then counts the open files.
   */
  public CompletionStage<Optional<ServerState>> ask() {
    if (node.health().stallOf(TreeClient.GROUP).isPresent()) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    return new TreeClient(node.groups(), node.time()).ask(new TreeQuery.Summarize(), TREE_LIMIT).thenCompose(outcome ->
        outcome instanceof TreeOutcome.Replied(TreeReply.Summary tree)
            ? followers().thenApplyAsync(found -> Optional.of(stateOf(tree, found)), node.system().executionContext())
            : CompletableFuture.completedFuture(Optional.empty()));
  }

  private ServerState stateOf(TreeReply.Summary tree, Optional<ServerState.Followers> followers) {
    return new ServerState(tree, followers, gateway.status().watches(), latencies.summary());
  }

  private CompletionStage<Optional<ServerState.Followers>> followers() {
    Set<String> members = node.directory().latest().members().getOrDefault(TreeClient.GROUP, Collections.emptySortedSet());
    String self = node.self().id();
    return statusOf(members.stream().filter(self::equals)).thenCompose(own -> own.stream().anyMatch(ReplicaStatus::isLeader)
        ? statusOf(members.stream().filter(id -> !id.equals(self))).thenApply(others -> Optional.of(count(others)))
        : CompletableFuture.completedFuture(Optional.empty()));
  }

  private static ServerState.Followers count(List<ReplicaStatus> others) {
    return new ServerState.Followers(others.size(), (int) others.stream().filter(ReplicaStatus::hasCaughtUp).count());
  }

  /** Leaves out the replicas that do not answer. */
  private CompletionStage<List<ReplicaStatus>> statusOf(Stream<String> nodeIds) {
    return Asks.gatherPresent(nodeIds.map(id -> node.questions().statusOf(id, TreeClient.GROUP, REPLICA_LIMIT)));
  }
}
