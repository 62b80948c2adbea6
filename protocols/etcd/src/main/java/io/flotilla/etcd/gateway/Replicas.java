package io.flotilla.etcd.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.raft.actor.ReplicaStatus;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedSet;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;

/** Asks the replicas of etcd's group themselves. They answer even without a majority. Thread-safe. */
public record Replicas(NodeContext node) {
  private static final Duration LIMIT = Duration.ofMillis(500);
  private static final Comparator<ReplicaStatus> BEST_INFORMED =
      Comparator.comparingLong(ReplicaStatus::term).thenComparing(status -> status.leaderId().isPresent());

  /** Ids are positive, because some clients read them as signed numbers. */
  public static long memberIdOf(String nodeId) {
    return UUID.nameUUIDFromBytes(nodeId.getBytes(UTF_8)).getMostSignificantBits() >>> 1;
  }

  /** The nodes that have a replica. */
  public SortedSet<String> members() {
    return node.directory().latest().members().getOrDefault(EtcdGroup.ID, Collections.emptySortedSet());
  }

  /** The status of this node's replica. If none runs here, that of the member with the highest term. */
  public CompletionStage<Optional<ReplicaStatus>> status() {
    return ownStatus().thenCompose(own -> own.isPresent() ? completedFuture(own)
        : Asks.gather(members().stream().map(this::statusOf))
            .thenApply(answers -> answers.stream().flatMap(Optional::stream).max(BEST_INFORMED)));
  }

  /** Empty unless a replica runs on this node. */
  CompletionStage<Optional<ReplicaStatus>> ownStatus() {
    String self = node.self().id();
    return members().contains(self) ? statusOf(self).thenApply(own -> own.filter(ReplicaStatus::isRunning)) : completedFuture(Optional.empty());
  }

  /** The error for probes while this node's disk or the group's state machine is stalled. */
  Optional<EtcdError> ownStall() {
    return node.health().stallOf(EtcdGroup.ID).map(stall -> EtcdError.ofFlotilla(Code.UNAVAILABLE, stall.text()));
  }

  public boolean isOwn(ReplicaStatus status) {
    return status.self().node().equals(node.self().id());
  }

  /** Empty if the member does not answer within half a second. */
  public CompletionStage<Optional<ReplicaStatus>> statusOf(String member) {
    return ask(member, RaftPeer.GetStatus::new, LIMIT);
  }

  <A> CompletionStage<Optional<A>> ask(String member, Function<ActorRef<A>, RaftPeer.Command> question, Duration limit) {
    return node.questions().askReplica(member, EtcdGroup.ID, question, limit);
  }
}
