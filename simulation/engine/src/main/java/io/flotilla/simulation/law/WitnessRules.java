package io.flotilla.simulation.law;

import io.flotilla.raft.Input;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A committed entry is on the disks of a quorum of data voters, unless the leader had it while it was alone. A leader goes alone
 * only if an entry has waited an election timeout for its commit. A witness gets only entries that are committed, or that were on
 * the disk of a leader that was alone.
 */
public final class WitnessRules implements Law {
  private static final class Leadership {
    /** By the last index of each append that is not committed: when the leader made it. */
    private final TreeMap<Long, Long> appendedNanos = new TreeMap<>();
    /** The last entry that was on the leader's disk while it was alone. */
    private long aloneUpTo;
  }

  private final Map<Long, Leadership> byTerm = new HashMap<>();
  private final Map<PeerId, Durable> disks = new HashMap<>();

  @Override
  public void stepped(Stepped stepped) {
    disks.put(stepped.peer(), stepped.durable());
    if (stepped.peer().isWitness() && stepped.input() instanceof Input.Received(RaftMessage.AppendEntries append)) {
      checkReceived(stepped.peer(), append);
    }
    RaftState after = stepped.after();
    if (!(after.role() instanceof Role.Leader leader)) {
      return;
    }
    Leadership own = byTerm.computeIfAbsent(after.currentTerm(), _ -> new Leadership());
    own.appendedNanos.putIfAbsent(after.log().lastIndex(), stepped.nowNanos());
    own.appendedNanos.headMap(after.commitIndex(), true).clear();
    if (leader.witnessFeed().alone()) {
      checkWaited(stepped, own);
      own.aloneUpTo = stepped.durable().log().lastIndex();
    } else if (after.commitIndex() > Math.max(stepped.before().commitIndex(), own.aloneUpTo)) {
      checkCopies(stepped);
    }
  }

  private void checkReceived(PeerId witness, RaftMessage.AppendEntries append) {
    long allowed = Math.max(append.leaderCommit(), byTerm.get(append.term()).aloneUpTo);
    Law.require(append.entries().isEmpty() || append.entries().getLast().index() <= allowed,
        "Witness rules: %s may have entries up to %d, but receives %s", witness, allowed, append);
  }

  private static void checkWaited(Stepped stepped, Leadership own) {
    if (stepped.before().role() instanceof Role.Leader before && !before.witnessFeed().alone()) {
      long waitedNanos = own.appendedNanos.isEmpty() ? 0 : stepped.nowNanos() - own.appendedNanos.firstEntry().getValue();
      Law.require(waitedNanos >= stepped.after().settings().electionTimeoutMin().toNanos(),
          "Witness rules: %s goes alone, although no entry has waited longer than %s", stepped.peer(), Duration.ofNanos(waitedNanos));
    }
  }

  private void checkCopies(Stepped stepped) {
    long index = stepped.after().commitIndex();
    long term = stepped.after().currentTerm();
    Predicate<PeerId> hasCopy = voter -> !voter.isWitness() && disks.containsKey(voter) && disks.get(voter).holds(index, term);
    Law.require(stepped.isQuorum(stepped.before().membership(), hasCopy),
        "Witness rules: %s is not alone, but commits %d with too few copies", stepped.peer(), index);
  }
}
