package io.flotilla.raft;

import java.time.Duration;
import java.util.OptionalLong;

/** Lets an idle group rest. Its leader sends no heartbeats, and pulses between the nodes take their place (decision 0067). */
public final class Resting {
  /** A leader rests after this many heartbeats without other work. They tell the followers what is committed. */
  private static final int IDLE_HEARTBEATS = 3;
  /** Well below the second by which one heartbeat may advance the group's time. */
  private static final Duration HEARTBEAT_WITH_ALARM = Duration.ofMillis(500);

  private Resting() {}

  /** Sends the heartbeats, or begins to rest. */
  static Step onHeartbeatTimeout(RaftState state, long nowNanos) {
    Liveness liveness = state.liveness();
    if (liveness.isResting() || liveness.idleHeartbeats() < IDLE_HEARTBEATS || !mayRest(state)) {
      int heartbeats = Math.min(liveness.idleHeartbeats() + 1, IDLE_HEARTBEATS);
      return Replication.onHeartbeatTimeout(state.withLiveness(liveness.awake(heartbeats)), nowNanos);
    }
    RaftState resting = state.withLiveness(liveness.resting());
    // Heartbeats advance the group's time, so a group with an alarm sends one now and then.
    return state.observed().alarmMillis().isPresent()
        ? Step.to(resting, new Effect.SetTimer(Timer.HEARTBEAT, restWithAlarm(state), restWithAlarm(state)))
        : Step.to(resting);
  }

  /** Whether this is a leader that needs no heartbeats. If a resting one does, its node reports {@link Input.Woken}. */
  public static boolean mayRest(RaftState state) {
    return state.observed().hasPulses() && state.role() instanceof Role.Leader leader
        && !hasWork(state, leader) && !needsAnswers(state) && !isAlarmNear(state);
  }

  /** Only heartbeats repeat lost entries and lost confirmation rounds. */
  private static boolean hasWork(RaftState state, Role.Leader leader) {
    return state.commitIndex() < state.log().lastIndex() || leader.reads().isServing()
        || leader.change().isPresent() || leader.transfer().isPresent();
  }

  /** Only the answers to heartbeats say which followers are prompt, and which have room again. */
  private static boolean needsAnswers(RaftState state) {
    return state.isStalled() || state.knowsFullDisk();
  }

  private static boolean isAlarmNear(RaftState state) {
    OptionalLong alarmMillis = state.observed().alarmMillis();
    return alarmMillis.isPresent() && (!restWithAlarm(state).isPositive()
        || alarmMillis.getAsLong() - state.time().millis() < 2 * HEARTBEAT_WITH_ALARM.toMillis());
  }

  private static Duration restWithAlarm(RaftState state) {
    return HEARTBEAT_WITH_ALARM.minus(state.settings().heartbeatInterval());
  }

  /** Ends each step: any work wakes the leader. */
  static Step review(RaftState before, Input input, Step step) {
    RaftState state = step.next();
    boolean isIdle = isRoutine(input) && state.commitIndex() == before.commitIndex();
    if (isIdle || state.liveness().idleHeartbeats() == 0 || !(state.role() instanceof Role.Leader)) {
      return step;
    }
    Step awake = new Step(state.withLiveness(state.liveness().awake(0)), step.effects());
    return state.liveness().isResting() ? awake.and(Replication.heartbeatTimer(state)) : awake;
  }

  private static boolean isRoutine(Input input) {
    return input instanceof Input.TimerFired || input instanceof Input.Observed || input instanceof Input.CommitsAwaited
        || input instanceof Input.Received(RaftMessage.AppendAccepted _) || input instanceof Input.Received(RaftMessage.ForReads _)
        || (input instanceof Input.Read read && read.mode() != Input.ReadMode.LEASE); // It sends its own round.
  }

  /** Whether a heartbeat of this resting leader would change nothing at this follower. */
  public static boolean agrees(RaftState state, String leaderNode, long term, long commitIndex) {
    boolean isOwnLeader = state.leaderId().isPresent() && state.leaderId().get().node().equals(leaderNode);
    return isOwnLeader && state.currentTerm() == term && state.commitIndex() == commitIndex;
  }
}
