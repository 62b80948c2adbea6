package io.flotilla.cluster.admin;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.health.ClusterHealth;
import io.flotilla.cluster.health.NodeCondition;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.raft.actor.ReplicaStatus;
import io.flotilla.text.KnownTexts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One request to replace a node's lost and quarantined replicas. It is done only when all replicas of the node work.
 *
 * @param statuses asks a replica, by node and group
 * @param untilNanos a repair that takes longer is reported as in progress
 */
record NodeRepair(String node, String folderId, RegistryChanges changes, ClusterHealth health,
    BiFunction<String, String, CompletionStage<Optional<ReplicaStatus>>> statuses, ClientTime time, long untilNanos) {
  private static final Duration LOOK_AGAIN = Duration.ofMillis(500);
  /** A replica may be starting, or its quarantine may not have reached the registry yet. */
  private static final int LOOKS_BEFORE_FAILURE = 20;
  private static final String BY_EMPTY_FOLDER = "stop the node, move its data folder away, start it, and repeat the repair";

  /** {@code failures} counts those in a row. */
  private record Look(AdminReply reply, int failures, boolean isLast) {}

  CompletionStage<AdminReply> run() {
    return attempt(0).thenCompose(first -> time.repeatFrom(first, look -> attempt(look.failures), LOOK_AGAIN, look -> !look.isLast))
        .thenApply(Look::reply);
  }

  private CompletionStage<Look> attempt(int failures) {
    return andThen(andThen(checkQuarantines(), this::checkMajorities), this::replace).thenCompose(replaced -> replaced instanceof AdminReply.Done
        ? checkReplicas().thenApply(found -> judge(found, failures)) : CompletableFuture.completedFuture(new Look(replaced, 0, true)));
  }

  private Look judge(AdminReply found, int failures) {
    boolean isLate = time.until(untilNanos).isZero();
    if (found instanceof AdminReply.Conflict(var detail)) {
      return failures >= LOOKS_BEFORE_FAILURE ? new Look(found, failures, true) : new Look(inProgress(detail), failures + 1, isLate);
    }
    return new Look(found, 0, isLate || found instanceof AdminReply.Done);
  }

  /** Only finds the reason for a refusal early. A silent node fails the check of its replicas. */
  private CompletionStage<AdminReply> checkQuarantines() {
    return health.conditionsOf(node, ClusterHealth.QUICK).thenCompose(answer -> allOf(answer.orElse(List.of()).stream()
        .filter(NodeCondition::isQuarantine).map(this::checkQuarantine)));
  }

  private CompletionStage<AdminReply> checkQuarantine(NodeCondition quarantine) {
    return (KnownTexts.isCopyFailure(quarantine.detail()) ? refusal(quarantine.text()) : new AdminReply.Done()).now();
  }

  /** A quarantined replica must stay in place if no other one could follow it. The node may be too slow to name them. */
  private CompletionStage<AdminReply> checkMajorities() {
    return RegistryChanges.with(changes.read(), registry ->
        allOf(registry.groups().values().stream().filter(group -> group.isQuarantinedOn(node)).map(this::checkMajority)));
  }

  private CompletionStage<AdminReply> checkMajority(GroupEntry group) {
    Set<String> voters = group.inForce().voters();
    return Asks.gather(voters.stream().map(voter -> statuses.apply(voter, group.id()))).thenApply(replies -> {
      long running = replies.stream().flatMap(Optional::stream).filter(ReplicaStatus::isRunning).count();
      return 2 * running > voters.size() ? new AdminReply.Done()
          : refusal("%s has no majority, with %d of its %d voters running; start the others, or see docs/disaster-recovery.md"
              .formatted(group.id(), running, voters.size()));
    });
  }

  private CompletionStage<AdminReply> replace() {
    return changes.execute(new RegistryCommand.RepairNode(node, folderId), time.until(untilNanos), registry -> {
      long left = registry.groupsOn(node).stream().filter(groupId -> !registry.groups().get(groupId).settled()).count();
      return left == 0 ? new AdminReply.Done() : inProgress("%d replicas on %s are catching up".formatted(left, node));
    });
  }

  private CompletionStage<AdminReply> checkReplicas() {
    return changes.read().thenCompose(read -> read.isEmpty() ? inProgress("the group meta does not respond").now()
        : allOf(read.get().groupsOn(node).stream().map(this::checkReplica)));
  }

  private CompletionStage<AdminReply> checkReplica(String groupId) {
    return statuses.apply(node, groupId).thenApply(reply ->
        reply.map(this::verdictOn).orElseGet(() -> refusal("its replica of %s does not reply".formatted(groupId))));
  }

  private AdminReply verdictOn(ReplicaStatus replica) {
    if (replica.isStopped()) {
      return refusal("its replica of %s has stopped, and the node's /readyz says why. If the data is damaged or quarantined, %s"
          .formatted(replica.groupId(), BY_EMPTY_FOLDER));
    }
    if (replica.isRunning() && replica.leaderId().isEmpty()) {
      return refusal("its replica of %s knows no leader".formatted(replica.groupId()));
    }
    return replica.hasCaughtUp() ? new AdminReply.Done()
        : inProgress("the replica of %s on %s is catching up".formatted(replica.groupId(), node));
  }

  private AdminReply refusal(String reason) {
    return new AdminReply.Conflict("%s is not repaired: %s".formatted(node, reason));
  }

  private AdminReply inProgress(String detail) {
    return new AdminReply.InProgress(detail, "nodes/" + node);
  }

  private static CompletionStage<AdminReply> andThen(CompletionStage<AdminReply> first, Supplier<CompletionStage<AdminReply>> next) {
    return first.thenCompose(reply -> reply instanceof AdminReply.Done ? next.get() : reply.now());
  }

  /** Done if all checks are. Otherwise the first other reply. */
  private static CompletionStage<AdminReply> allOf(Stream<CompletionStage<AdminReply>> checks) {
    return Asks.gather(checks).thenApply(replies ->
        replies.stream().filter(reply -> !(reply instanceof AdminReply.Done)).findFirst().orElseGet(AdminReply.Done::new));
  }
}
