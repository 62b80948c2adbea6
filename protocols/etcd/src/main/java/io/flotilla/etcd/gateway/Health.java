package io.flotilla.etcd.gateway;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.etcd.wire.EtcdError;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The checks of the probes. Each result has the error if its check has failed. Thread-safe. */
public final class Health {
  private final EtcdGroup group;
  private final Replicas replicas;
  private final Leadership leadership;

  Health(EtcdGroup group, Replicas replicas, Leadership leadership) {
    this.group = group;
    this.replicas = replicas;
    this.leadership = leadership;
  }

  /** Whether this node's replica answers, if one runs. It needs no other node, because a restart would not bring that back. */
  public CompletionStage<Optional<EtcdError>> checkLiveness() {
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

  /** Whether this member has the alarm {@code NOSPACE}. */
  public boolean isFull() {
    return replicas.isOwnFull();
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
