package io.flotilla.raft.actor;

import io.flotilla.raft.LogEntry;
import io.flotilla.raft.RaftMessage;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Lets a follower with records on disk take no entries while its disk is behind. The leader commits with the other
 * followers, so entries and frozen trees would fill the heap. Not thread-safe.
 */
final class PushBack {
  private record Committed(long lastIndex, long bytes) {}

  private final NodeBudget.Share budget;
  private final Deque<Committed> unapplied = new ArrayDeque<>();
  private long unappliedBytes;

  PushBack(NodeBudget.Share budget) {
    this.budget = budget;
  }

  void onCommitted(List<LogEntry> entries) {
    if (budget.records().isOnDisk()) {
      unapplied.add(new Committed(entries.getLast().index(), LogEntry.sizeOf(entries)));
      unappliedBytes += unapplied.getLast().bytes;
      budget.useUnapplied(unappliedBytes);
    }
  }

  void onApplied(long lastApplied) {
    while (!unapplied.isEmpty() && unapplied.getFirst().lastIndex <= lastApplied) {
      unappliedBytes -= unapplied.removeFirst().bytes;
    }
    budget.useUnapplied(unappliedBytes);
  }

  /**
   * The message, or a heartbeat in place of entries that must wait. The leader sends those again, as if they were lost. The
   * heartbeat starts at index 0, where all logs match. A refusal would make the leader send them again at once.
   */
  RaftMessage filter(RaftMessage message) {
    if (message instanceof RaftMessage.AppendEntries append && !append.entries().isEmpty() && budget.isBehindItsDisk()) {
      return new RaftMessage.AppendEntries(append.term(), append.leaderId(), 0, 0, List.of(), append.leaderCommit(),
          append.round(), append.timeMillis());
    }
    return message;
  }
}
