package io.flotilla.etcd.gateway;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.check.CheckVerdict;
import io.flotilla.cluster.check.LastCheck;
import io.flotilla.cluster.check.RecentChecks;
import io.flotilla.cluster.health.NodeCondition;
import io.flotilla.etcd.wire.ClusterMessages.AlarmType;
import io.flotilla.raft.actor.ReplicaStatus;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Finds the members' alarms. An alarm is not stored, but lasts as long as its cause. It works without a majority. Thread-safe. */
final class Alarms {
  private final Replicas replicas;
  private final RecentChecks checks;

  Alarms(Replicas replicas) {
    this.replicas = replicas;
    checks = new RecentChecks(replicas.node());
  }

  /** A node without a replica has none. */
  CompletionStage<MemberAlarms> own() {
    String self = replicas.node().self().id();
    if (!replicas.members().contains(self)) {
      return CompletableFuture.completedFuture(new MemberAlarms(self, List.of(), Optional.empty()));
    }
    List<NodeCondition> conditions = replicas.node().health().conditions();
    return lastVerdict().thenApply(verdict -> new MemberAlarms(self, conditions, verdict));
  }

  /** As in etcd, a silent member raises no alarm. */
  CompletionStage<GroupAlarms> ofAll() {
    return Asks.gatherById(replicas.members(), replicas.node().health()::conditionsIfReachable)
        .thenCombine(lastVerdict(), (conditions, verdict) ->
            conditions.keySet().stream().map(id -> new MemberAlarms(id, conditions.get(id).orElse(List.of()), verdict)).toList())
        .thenCompose(members -> replicasIfAnyIsFull(members).thenApply(running -> new GroupAlarms(members, running)));
  }

  private CompletionStage<List<ReplicaStatus>> replicasIfAnyIsFull(List<MemberAlarms> members) {
    if (members.stream().noneMatch(member -> member.types().contains(AlarmType.NOSPACE))) {
      return CompletableFuture.completedFuture(List.of());
    }
    return Asks.gatherPresent(members.stream().map(member -> replicas.statusOf(member.nodeId())))
        .thenApply(answers -> answers.stream().filter(ReplicaStatus::isRunning).toList());
  }

  private CompletionStage<Optional<CheckVerdict>> lastVerdict() {
    return checks.read().thenApply(byGroup -> Optional.ofNullable(byGroup.get(EtcdGroup.ID)).map(LastCheck::verdict));
  }
}
