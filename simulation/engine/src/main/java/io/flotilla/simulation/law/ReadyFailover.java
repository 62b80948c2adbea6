package io.flotilla.simulation.law;

import io.flotilla.raft.Effect;
import io.flotilla.raft.EntryLog;
import io.flotilla.raft.Failover;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * While the newest leader reports that failover is ready, the witness would vote for a quorum of data voters, and so for a successor.
 * That must still hold when the entries that are on their way to the witness have arrived.
 */
public final class ReadyFailover implements Law {
  /** The end of a log, ordered as in an election (§5.4.1). */
  private record End(long term, long index) implements Comparable<End> {
    private static final End EMPTY = new End(0, 0);
    private static final Comparator<End> ORDER = Comparator.comparingLong(End::term).thenComparingLong(End::index);

    static End of(EntryLog log) {
      return new End(Law.lastTermOf(log), log.lastIndex());
    }

    @Override
    public int compareTo(End other) {
      return ORDER.compare(this, other);
    }
  }

  private final Map<PeerId, Durable> disks = new HashMap<>();
  /** The newest entry that a witness has, or that was sent to one. */
  private End witnessed = End.EMPTY;
  private long newestLeaderTerm;

  @Override
  public void stepped(Stepped stepped) {
    disks.put(stepped.peer(), stepped.durable());
    RaftState after = stepped.after();
    if (stepped.peer().isWitness()) {
      note(End.of(after.log()));
    }
    if (!(after.role() instanceof Role.Leader)) {
      return;
    }
    newestLeaderTerm = Math.max(newestLeaderTerm, after.currentTerm());
    for (Effect effect : stepped.step().effects()) {
      if (effect instanceof Effect.Send(var to, RaftMessage.AppendEntries append) && to.isWitness() && !append.entries().isEmpty()) {
        note(new End(append.entries().getLast().term(), append.entries().getLast().index()));
      }
    }
    if (witnessed.index() > 0 && after.currentTerm() == newestLeaderTerm && Failover.of(after).equals(Optional.of(Failover.READY))) {
      Law.require(stepped.isQuorum(after.membership(), this::couldWin),
          "Ready failover: %s is ready, but too few data voters of %s have %s", stepped.peer(), after.membership(), witnessed);
    }
  }

  private void note(End end) {
    witnessed = end.compareTo(witnessed) > 0 ? end : witnessed;
  }

  private boolean couldWin(PeerId voter) {
    return !voter.isWitness() && disks.containsKey(voter) && End.of(disks.get(voter).log()).compareTo(witnessed) >= 0;
  }
}
