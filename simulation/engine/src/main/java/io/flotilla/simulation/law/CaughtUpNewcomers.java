package io.flotilla.simulation.law;

import io.flotilla.raft.LogEntry;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * A learner may vote only once it has "caught up with the rest of the cluster" (§6) and its leader has heard from it. Otherwise the group might
 * commit nothing for a long time (thesis §4.2.1). It has caught up if it holds what its leader had committed two election timeouts ago. Time in
 * which the leader takes no step does not count.
 */
public final class CaughtUpNewcomers implements Law {
  /** The servers from which a server has received messages in a term. */
  private record Heard(long term, Set<PeerId> peers) {}

  private final Map<PeerId, Heard> heard = new HashMap<>();
  private final Map<PeerId, Durable> disks = new HashMap<>();
  private final Map<PeerId, Commits> commits = new HashMap<>();

  /** The commit indexes of one server over time. */
  private static final class Commits {
    private final Deque<long[]> samples = new ArrayDeque<>();
    private long steppedNanos;
    private long activeNanos;

    void note(Stepped stepped) {
      long longestPause = stepped.after().settings().heartbeatInterval().multipliedBy(2).toNanos();
      activeNanos += Math.clamp(stepped.nowNanos() - steppedNanos, 0, longestPause);
      steppedNanos = stepped.nowNanos();
      samples.add(new long[] {activeNanos, stepped.after().commitIndex()});
      long oldest = activeNanos - stepped.after().settings().electionTimeoutMax().multipliedBy(2).toNanos() - 2 * longestPause;
      while (samples.size() > 1 && samples.getFirst()[0] < oldest) {
        samples.removeFirst();
      }
    }

    long earlierIndex() {
      return samples.getFirst()[1];
    }
  }

  @Override
  public void started(PeerId peer, RaftState restored) {
    commits.remove(peer);
  }

  @Override
  public void stepped(Stepped stepped) {
    commits.computeIfAbsent(stepped.peer(), _ -> new Commits()).note(stepped);
    disks.put(stepped.peer(), stepped.durable());
    stepped.received().filter(message -> message.term() == stepped.after().currentTerm())
        .ifPresent(message -> note(stepped.peer(), message));
    long first = stepped.before().log().lastIndex() + 1;
    if (!(stepped.after().role() instanceof Role.Leader)) {
      return;
    }
    for (long index = first; index <= stepped.after().log().lastIndex(); index++) {
      if (stepped.after().log().entry(index) instanceof LogEntry.Reconfiguration change) {
        check(stepped, change.membership());
      }
    }
  }

  private void note(PeerId peer, RaftMessage message) {
    Heard known = heard.get(peer);
    if (known == null || known.term < message.term()) {
      known = new Heard(message.term(), new HashSet<>());
      heard.put(peer, known);
    }
    known.peers.add(message.from());
  }

  private boolean hasHeard(Stepped stepped, PeerId newcomer) {
    Heard known = heard.get(stepped.peer());
    return known != null && known.term == stepped.before().currentTerm() && known.peers.contains(newcomer);
  }

  private void check(Stepped stepped, Membership next) {
    long near = commits.get(stepped.peer()).earlierIndex();
    for (PeerId newcomer : next.voters()) {
      boolean caughtUp = stepped.before().membership().isVoter(newcomer)
          || (hasHeard(stepped, newcomer) && disks.get(newcomer).log().lastIndex() >= near);
      Law.require(caughtUp, "Caught-up newcomers: %s has committed up to %d and lets %s vote, which has not caught up or not answered: %s",
          stepped.peer(), stepped.before().commitIndex(), newcomer, disks.get(newcomer));
    }
  }
}
