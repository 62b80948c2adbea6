package io.flotilla.raft.actor;

import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import io.flotilla.raft.machine.StateMachine.Alarm;
import java.util.Optional;

/**
 * Decides when a leader proposes the command of its state machine's alarm. It proposes none while a committed one waits for the state
 * machine. Otherwise slow steps of a long task would pile up in front of the clients' requests. Not thread-safe.
 */
final class AlarmSchedule {
  private Optional<Alarm> alarm = Optional.empty();
  private long stateSizeBytes;
  /** Where the oldest alarm that may still wait for the state machine was to enter the log. */
  private long proposedIndex;
  /** The group's time at that proposal. */
  private long proposedMillis;

  /** Each heartbeat repeats a due alarm, because a proposal may be refused or lost. */
  Optional<Alarm> dueAtHeartbeat(RaftState state) {
    boolean isApplying = state.lastApplied() < proposedIndex && proposedIndex <= state.commitIndex();
    return isApplying ? Optional.empty() : alarm.filter(due -> state.time().millis() > due.timeMillis());
  }

  void onProposed(RaftState before, RaftState after) {
    if (proposedIndex <= before.lastApplied()) {
      proposedIndex = before.log().lastIndex() + 1;
      proposedMillis = after.time().millis();
    }
  }

  /**
   * Returns the alarm if it must follow at once, because a step has left overdue work. A step without an effect waits for the next
   * heartbeat. Otherwise a faulty state machine would fill the log as fast as the disks allow.
   */
  Optional<Alarm> onProgressed(RaftState before, StateMachineActor.Progressed progressed) {
    boolean hasStepEnded = before.lastApplied() < proposedIndex && proposedIndex <= progressed.lastApplied();
    boolean follows = hasStepEnded && before.role() instanceof Role.Leader && showsAnEffect(progressed);
    alarm = progressed.alarm();
    stateSizeBytes = progressed.stateSizeBytes();
    return follows ? alarm.filter(this::isOverdue) : Optional.empty();
  }

  private boolean showsAnEffect(StateMachineActor.Progressed progressed) {
    return progressed.stateSizeBytes() != stateSizeBytes
        || !progressed.alarm().map(Alarm::timeMillis).equals(alarm.map(Alarm::timeMillis));
  }

  /** Work without a deadline, such as a sweep, leaves the time between the heartbeats to the clients. */
  private boolean isOverdue(Alarm next) {
    return next.timeMillis() > 0 && next.timeMillis() < proposedMillis;
  }
}
