package io.flotilla.etcd.gateway;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.etcd.wire.ClusterMessages.AlarmType;
import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdError;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The checks of the probes. Each result has the error if its check has failed. Thread-safe. */
public final class Health {
  private static final EtcdError CORRUPT = new EtcdError(Code.UNAVAILABLE, "alarm activated: CORRUPT");

  private final EtcdGroup group;
  private final Replicas replicas;
  private final Leadership leadership;
  private final Alarms alarms;

  Health(EtcdGroup group, Replicas replicas, Leadership leadership, Alarms alarms) {
    this.group = group;
    this.replicas = replicas;
    this.leadership = leadership;
    this.alarms = alarms;
  }

  /** Whether this node's replica answers, if one runs. It needs no other node, because a restart would not bring that back. */
  public CompletionStage<Optional<EtcdError>> checkLiveness() {
    Optional<String> hang = replicas.node().health().whyNotAlive();
    if (hang.isPresent()) {
      return completedFuture(hang.map(reason -> EtcdError.ofFlotilla(Code.UNAVAILABLE, reason)));
    }
    if (replicas.ownStall().isPresent()) { // The replica returns with its disk, and a restart would hang too.
      return completedFuture(Optional.empty());
    }
    return replicas.ownStatus().thenCompose(own -> own.isEmpty() || replicas.node().isWitness() ? completedFuture(Optional.empty())
        : outcomeOf(group.state(GroupRequest.Kind.STALE_QUERY)));
  }

  public CompletionStage<Optional<EtcdError>> checkSerializableRead() {
    return checkRead(GroupRequest.Kind.STALE_QUERY);
  }

  public CompletionStage<Optional<EtcdError>> checkLinearizableRead() {
    return leadership.isLost() ? completedFuture(Optional.of(replicas.ownStall().orElse(EtcdError.NO_LEADER)))
        : checkRead(GroupRequest.Kind.QUERY);
  }

  /** It passes if no majority agrees. Otherwise a load balancer would drop all nodes, although none is known to be wrong. */
  public CompletionStage<Optional<EtcdError>> checkData() {
    return alarms.own().thenApply(own -> own.differsFromMajority() ? Optional.of(CORRUPT) : Optional.empty());
  }

  public CompletionStage<List<AlarmType>> ownAlarms() {
    return alarms.own().thenApply(MemberAlarms::types);
  }

  private CompletionStage<Optional<EtcdError>> checkRead(GroupRequest.Kind kind) {
    Optional<EtcdError> stall = replicas.ownStall();
    if (stall.isPresent()) {
      return completedFuture(stall);
    }
    return outcomeOf(group.state(kind).thenAccept(state -> EtcdGroup.CLOSED.unless(!state.latestImport().isLoading())));
  }

  private static CompletionStage<Optional<EtcdError>> outcomeOf(CompletionStage<?> check) {
    return check.handle((_, failure) -> Optional.ofNullable(failure).map(known -> EtcdError.in(known).orElse(EtcdError.BUG)));
  }
}
