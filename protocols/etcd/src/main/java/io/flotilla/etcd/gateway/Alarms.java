package io.flotilla.etcd.gateway;

import io.flotilla.cluster.check.CheckVerdict;
import io.flotilla.cluster.check.LastCheck;
import io.flotilla.cluster.check.RecentChecks;
import io.flotilla.cluster.health.NodeCondition;
import io.flotilla.cluster.node.NodeHealth;
import io.flotilla.etcd.wire.ClusterMessages.AlarmMember;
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
    List<NodeCondition> conditions = NodeHealth.of(replicas.node()).conditions();
    return lastVerdict().thenApply(verdict -> new MemberAlarms(self, conditions, verdict));
  }

  CompletionStage<List<AlarmMember>> ofAll() {
    return NodeHealth.of(replicas.node()).survey(replicas.members()).thenCombine(lastVerdict(), (conditions, verdict) ->
        conditions.keySet().stream().sorted().flatMap(id -> new MemberAlarms(id, conditions.get(id), verdict).types().stream()
            .map(type -> new AlarmMember(Replicas.memberIdOf(id), type))).toList());
  }

  private CompletionStage<Optional<CheckVerdict>> lastVerdict() {
    return checks.read().thenApply(byGroup -> Optional.ofNullable(byGroup.get(EtcdGroup.ID)).map(LastCheck::verdict));
  }
}
