package io.flotilla.testkit.internal;

import io.flotilla.raft.Effect;
import io.flotilla.raft.Input;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftAlgorithm;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import io.flotilla.raft.Step;
import io.flotilla.raft.Timer;
import io.flotilla.raft.actor.ReplicaSpec;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * The core for the replicas of one group, with a perfect failure detector. A timeout takes effect only if the leader
 * is really gone. Otherwise a slow machine could change the leader at any point of a test. Thread-safe.
 */
public final class TrueTimeouts implements RaftAlgorithm {
  private final Predicate<PeerId> isReachable;
  private final Map<PeerId, Role> roles = new ConcurrentHashMap<>();
  private volatile boolean checksQuorum;

  public TrueTimeouts(Predicate<PeerId> isReachable) {
    this.isReachable = isReachable;
  }

  /** Returns the same replica with this algorithm. The replica has no role until it has recovered. */
  public ReplicaSpec applyTo(ReplicaSpec replica) {
    roles.remove(replica.self());
    return new ReplicaSpec(replica.groupId(), replica.self(), replica.bootstrap(), replica.settings(),
        replica.stateMachines(), replica.machineMayBlock(), replica.network(), replica.journalArchive(), replica.snapshotArchive(), replica.spool(), replica.databases(),
        replica.hasRoom(), replica.budget(), replica.pulses(), replica.watchdog(), replica.checks(), replica.quarantine(), replica.onRoleChange(),
        replica.clock(), replica.random(), this);
  }

  /** From now on, an unreachable leader steps down. */
  void checkQuorum() {
    checksQuorum = true;
  }

  @Override
  public Step step(RaftState state, Input input, long nowNanos) {
    if (input instanceof Input.TimerFired(var timer) && !isTrue(timer, state.self())) {
      Duration min = state.settings().electionTimeoutMin();
      return Step.to(state, new Effect.SetTimer(timer, min, state.settings().electionTimeoutMax()));
    }
    Step step = CORE.step(state, input, nowNanos);
    roles.put(state.self(), step.next().role());
    return step;
  }

  private boolean isTrue(Timer timer, PeerId self) {
    return switch (timer) {
      case HEARTBEAT -> true;
      case ELECTION -> !isReachable.test(self) || !hasLeader();
      case CHECK_QUORUM -> checksQuorum && !isReachable.test(self);
      case TRANSFER -> false;
    };
  }

  private boolean hasLeader() {
    return roles.entrySet().stream().anyMatch(peer -> isReachable.test(peer.getKey()) && leadsOrTakesOver(peer.getValue()));
  }

  private static boolean leadsOrTakesOver(Role role) {
    return role instanceof Role.Leader || (role instanceof Role.Candidate candidate && candidate.leadershipTransfer());
  }
}
