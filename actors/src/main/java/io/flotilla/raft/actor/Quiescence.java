package io.flotilla.raft.actor;

import io.flotilla.raft.Effect;
import io.flotilla.raft.Input;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.RaftSettings;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import io.flotilla.raft.Step;
import io.flotilla.raft.Timer;
import io.flotilla.raft.machine.StateMachine;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Lets an idle group rest. Its leader sends no heartbeats, and {@link Pulses} between the nodes take their place. This only holds back timers and
 * drops pre-votes, which Raft tolerates at any time. So the core knows nothing of it, and a mistake here cannot lose data (decision 0067).
 *
 * <p>In the same way, a replica waits longer for the others after its own process has paused. They are probably overloaded too, and
 * an election would only add to the load (decision 0117).
 *
 * <p>Each {@link RaftPeer} has one instance. The methods for pulses may be called from another thread.
 */
final class Quiescence {
  /** Asks a resting leader to send heartbeats again. */
  enum Wake implements RaftPeer.Command { INSTANCE }

  /** A leader rests after this many heartbeats without other work. They tell the followers what is committed. */
  private static final int IDLE_HEARTBEATS = 3;
  /** Well below the second by which one heartbeat may advance the group's time. */
  private static final Duration HEARTBEAT_WITH_ALARM = Duration.ofMillis(500);

  private final ReplicaSpec replica;
  private final ActorRef<RaftPeer.Command> peer;
  private final Admission admission;
  private final RaftSettings settings;
  /** By node, when a pulse last showed that its replica agrees with this one. */
  private final Map<String, Long> agreedNanos = new ConcurrentHashMap<>();
  private volatile Optional<RaftState> latest = Optional.empty();
  private volatile boolean isResting;
  private int idleHeartbeats;
  private boolean hasAlarm;

  Quiescence(ReplicaSpec replica, ActorRef<RaftPeer.Command> peer, Admission admission) {
    this.replica = replica;
    this.peer = peer;
    this.admission = admission;
    this.settings = replica.settings().raft();
  }

  // For the peer

  /** The step that replaces the core's step for this input. Empty if the core must handle the input. */
  Optional<Step> maybeIntercept(RaftState state, Input input, long nowNanos) {
    if (input instanceof Input.TimerFired(var timer) && replica.pulses().isPresent()) {
      return switch (timer) {
        case HEARTBEAT -> maybeBegin(state);
        case ELECTION -> timeToElection(state, nowNanos).map(left -> Step.to(state, electionTimer(left)));
        case CHECK_QUORUM -> hasQuorum(state, nowNanos)
            ? Optional.of(Step.to(state, new Effect.SetTimer(timer, settings.electionTimeoutMax(), settings.electionTimeoutMax())))
            : Optional.empty();
        case TRANSFER -> Optional.empty();
      };
    }
    // The core would grant the pre-vote, because it has not heard from the leader. Then each node that restarts would depose healthy leaders.
    return input instanceof Input.Received(RaftMessage.PreVote _) ? timeToElection(state, nowNanos).map(_ -> Step.to(state)) : Optional.empty();
  }

  private Optional<Step> maybeBegin(RaftState state) {
    isResting = ++idleHeartbeats > IDLE_HEARTBEATS && state.role() instanceof Role.Leader leader && state.commitIndex() == state.log().lastIndex()
        && leader.reads().inRound().isEmpty() && leader.change().isEmpty() && leader.transfer().isEmpty();
    if (isResting && hasAlarm) {
      return Optional.of(Step.to(state, new Effect.SetTimer(Timer.HEARTBEAT, restWithAlarm(), restWithAlarm())));
    }
    return isResting ? Optional.of(Step.to(state)) : Optional.empty();
  }

  /** How long this replica still relies on its leader. Empty if the core must decide that. */
  private Optional<Duration> timeToElection(RaftState state, long nowNanos) {
    return replica.clock().hasPausedRecently() ? timeLeftAfterPause(state, nowNanos) : timeLeftSincePulse(state, nowNanos);
  }

  private Optional<Duration> timeLeftAfterPause(RaftState state, long nowNanos) {
    if (!(state.role() instanceof Role.Follower follower) || follower.leaderId().isEmpty()) {
      return Optional.empty();
    }
    return Stream.concat(follower.heardLeaderNanos().stream(), Stream.ofNullable(agreedNanos.get(follower.leaderId().get().node())))
        .map(heardNanos -> timeoutAfterPause().minusNanos(nowNanos - heardNanos))
        .max(Comparator.naturalOrder()).filter(Duration::isPositive);
  }

  private Duration timeoutAfterPause() {
    return settings.electionTimeoutMax().multipliedBy(2);
  }

  /** What is left of the shortest election timeout since the leader's last pulse. Empty if it has passed. */
  private Optional<Duration> timeLeftSincePulse(RaftState state, long nowNanos) {
    return state.leaderId().map(leader -> agreedNanos.get(leader.node()))
        .map(agreed -> settings.electionTimeoutMin().minusNanos(nowNanos - agreed)).filter(Duration::isPositive);
  }

  /** Uses only the first third of the usual range. Otherwise the slowest of a dead node's many groups would always need the longest timeout. */
  private Effect electionTimer(Duration left) {
    long rangeNanos = settings.electionTimeoutMax().minus(settings.electionTimeoutMin()).toNanos();
    return new Effect.SetTimer(Timer.ELECTION, left, left.plusNanos(rangeNanos / 3));
  }

  private boolean hasQuorum(RaftState state, long nowNanos) {
    Duration timeout = replica.clock().hasPausedRecently() ? timeoutAfterPause() : settings.electionTimeoutMax();
    long oldest = nowNanos - timeout.toNanos();
    return state.role() instanceof Role.Leader leader && state.hasQuorum(member -> member.equals(state.self())
        || Math.max(leader.followers().get(member).lastHeardNanos(), agreedNanos.getOrDefault(member.node(), Long.MIN_VALUE)) >= oldest);
  }

  /** The core has taken a step. Returns the timer for the next heartbeat if this ends the rest. */
  Optional<Effect> onStep(Input input, RaftState next) {
    latest = Optional.of(next);
    boolean isRoutine = input instanceof Input.TimerFired || input instanceof Input.Received(RaftMessage.AppendAccepted _)
        || (input instanceof Input.Read read && read.mode() == Input.ReadMode.READ_INDEX); // It sends its own round.
    return isRoutine && next.role() instanceof Role.Leader ? Optional.empty() : end();
  }

  /** Heartbeats advance the group's time. So a group with an alarm sends one now and then, and does not rest shortly before the alarm. */
  void beforeHeartbeat(RaftState state, Optional<StateMachine.Alarm> alarm) {
    hasAlarm = alarm.isPresent();
    boolean isAlarmNear = hasAlarm && alarm.get().timeMillis() - state.time().millis() < 2 * HEARTBEAT_WITH_ALARM.toMillis();
    if (isAlarmNear || (hasAlarm && !restWithAlarm().isPositive())) {
      idleHeartbeats = 0;
    } else if (isResting) {
      idleHeartbeats = IDLE_HEARTBEATS - 1;
    }
  }

  private Duration restWithAlarm() {
    return HEARTBEAT_WITH_ALARM.minus(settings.heartbeatInterval());
  }

  /** Returns the timer for the next heartbeat if the replica was resting. */
  Optional<Effect> end() {
    idleHeartbeats = 0;
    if (!isResting) {
      return Optional.empty();
    }
    isResting = false;
    return Optional.of(new Effect.SetTimer(Timer.HEARTBEAT, settings.heartbeatInterval(), settings.heartbeatInterval()));
  }

  // For pulses

  /** The state of this replica, if it is a resting leader. */
  Optional<RaftState> restingLeader() {
    return isResting ? latest : Optional.empty();
  }

  /** Whether a heartbeat from this node would change nothing. If the disk is full, the leader must learn that from the answer to a heartbeat. */
  boolean agrees(String leaderNode, Pulses.Beat beat) {
    return replica.hasRoom().getAsBoolean()
        && latest.filter(state -> state.currentTerm() == beat.term() && state.commitIndex() == beat.commitIndex()
            && state.leaderId().filter(leader -> leader.node().equals(leaderNode)).isPresent()).isPresent();
  }

  boolean knowsFullDisk(Role.Leader leader) {
    return admission.knowsFullDisk(leader);
  }

  void onAgreed(String node) {
    agreedNanos.put(node, replica.clock().nanos());
  }

  void wake() {
    peer.tell(Wake.INSTANCE);
  }
}
