package io.flotilla.simulation.law;

import io.flotilla.raft.Input;
import io.flotilla.raft.LogEntry;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import io.flotilla.raft.Timer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The group's time never goes back in the log. Otherwise expired sessions and leases would be valid again. It never runs faster than the clock
 * of the leader that measures it. Otherwise sessions would end early. A new leader continues from a time that an earlier leader had reached.
 */
public final class RisingTime implements Law {
  private final Map<PeerId, Long> committedMillis = new HashMap<>();
  private long latestMillis;

  @Override
  public void started(PeerId peer, RaftState restored) {
    committedMillis.remove(peer);   // the server applies its log again, starting at its snapshot
  }

  @Override
  public void stepped(Stepped stepped) {
    boolean hasSentHeartbeats = stepped.fired(Timer.HEARTBEAT) && stepped.before().role() instanceof Role.Leader;
    if (hasSentHeartbeats || stepped.after().role() instanceof Role.Leader) {
      checkPace(stepped);
    }
    if (stepped.input() instanceof Input.Received(RaftMessage.AppendEntries append) && !stepped.after().leaderId().equals(stepped.before().leaderId())
        && stepped.after().leaderId().isPresent()) {
      Law.require(stepped.after().time().millis() <= append.timeMillis(), "Rising time: %s keeps the time %d of an earlier leader, but its leader has %d",
          stepped.peer(), stepped.after().time().millis(), append.timeMillis());
    }
    checkCommitted(stepped);
  }

  private void checkPace(Stepped stepped) {
    RaftState before = stepped.before();
    long possibleMillis = before.role() instanceof Role.Leader
        ? before.time().millis() + TimeUnit.NANOSECONDS.toMillis(stepped.nowNanos() - before.time().measuredNanos())
        : latestMillis;
    long millis = stepped.after().time().millis();
    Law.require(millis <= possibleMillis, "Rising time: %s leads at time %d, but it cannot be later than %d", stepped.peer(), millis,
        possibleMillis);
    latestMillis = Math.max(latestMillis, millis);
  }

  private void checkCommitted(Stepped stepped) {
    RaftState after = stepped.after();
    for (long index = Math.max(stepped.before().commitIndex(), after.log().baseIndex()) + 1; index <= after.commitIndex(); index++) {
      if (after.log().entry(index) instanceof LogEntry.Command command) {
        long earlierMillis = committedMillis.getOrDefault(stepped.peer(), 0L);
        committedMillis.put(stepped.peer(), command.timeMillis());
        Law.require(command.timeMillis() >= earlierMillis, "Rising time: %s commits index %d of time %d after one of time %d", stepped.peer(),
            index, command.timeMillis(), earlierMillis);
      }
    }
  }
}
