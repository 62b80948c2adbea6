package io.flotilla.etcd.gateway;

import io.flotilla.raft.actor.ReplicaStatus;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/**
 * What this node knows about the group's leader. It asks its replica at each tick while it answers clients or knows no
 * leader, and otherwise once a second. Only the gateway's actor may change it.
 */
final class Leadership {
  private static final Duration QUIET_INTERVAL = Duration.ofSeconds(1);
  /** An ordinary election is shorter, so clients wait for its result instead of getting an error. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  private final Replicas replicas;
  private final GatewayEvents events;
  private long term = 1;
  private long termOfLastLeader;
  private long askedNanos;
  private boolean isAsking;
  private boolean isInUse;
  private boolean isReplicaLocal;
  private OptionalLong leaderlessSinceNanos = OptionalLong.empty();
  private volatile boolean isLost;
  private volatile boolean hasSeenLeader;

  Leadership(Replicas replicas, GatewayEvents events) {
    this.replicas = replicas;
    this.events = events;
  }

  /** Whether the node has known no leader for a second. Any thread may call this. */
  boolean isLost() {
    return isLost;
  }

  /** Whether the replica knew a leader when it was last asked. */
  boolean knowsLeader() {
    return hasSeenLeader && leaderlessSinceNanos.isEmpty();
  }

  /** Any thread may call this. */
  boolean hasSeenLeader() {
    return hasSeenLeader;
  }

  /** It never falls, because Patroni leaves a node whose term is lower than one that it has seen. */
  long term() {
    isInUse = true;
    return term;
  }

  void onTick(Self self) {
    boolean isUrgent = !hasSeenLeader || (isReplicaLocal && (isInUse || leaderlessSinceNanos.isPresent()));
    if (!isAsking && (isUrgent || self.nanos() - askedNanos >= QUIET_INTERVAL.toNanos())) {
      isAsking = true;
      isInUse = false;
      askedNanos = self.nanos();
      self.ignoreErrors(refresh(self).whenComplete((_, _) -> isAsking = false));
    }
  }

  CompletionStage<Optional<ReplicaStatus>> refresh(Self self) {
    return self.adopt(replicas.status()).thenApply(status -> {
      isReplicaLocal = status.filter(replicas::isOwn).isPresent();
      term = Math.max(term, status.map(ReplicaStatus::term).orElse(0L));
      if (status.flatMap(ReplicaStatus::leaderId).isPresent()) {
        onLeader(status.get().term());
      } else {
        onNoLeader(self.nanos());
      }
      return status;
    });
  }

  private void onLeader(long itsTerm) {
    leaderlessSinceNanos = OptionalLong.empty();
    isLost = false;
    hasSeenLeader = true;
    if (itsTerm > termOfLastLeader) {
      termOfLastLeader = itsTerm;
      events.leaderChanged();
    }
  }

  private void onNoLeader(long nowNanos) {
    leaderlessSinceNanos = OptionalLong.of(leaderlessSinceNanos.orElse(nowNanos));
    isLost = nowNanos - leaderlessSinceNanos.getAsLong() >= GRACE.toNanos();
    if (isLost) {
      events.leaderLost();
    }
  }
}
