package io.flotilla.raft.actor;

import io.flotilla.raft.Effect;
import io.flotilla.raft.LogEntry;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.Progress;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The entries that a leader has read from its journal, but not yet sent. The journal yields only whole events, and one may fill
 * many messages. Without this, each of them would read the event again, and the one before it for a term. Not thread-safe.
 */
final class ReadAhead {
  /** A leader's log only grows within its {@code term}, so the entries stay valid that long. */
  private record Rest(long term, long prevLogIndex, long prevLogTerm, List<LogEntry> entries) {}

  private final long maxMessageBytes;
  private final Map<PeerId, Rest> byFollower = new HashMap<>();

  ReadAhead(long maxMessageBytes) {
    this.maxMessageBytes = maxMessageBytes;
  }

  /** The wanted entries, if some are left from the latest read. */
  Optional<RaftLog.EntriesRead> find(Effect.SendStoredEntries wanted) {
    return restFor(wanted).filter(rest -> !rest.entries.isEmpty())
        .map(rest -> new RaftLog.EntriesRead(wanted, rest.prevLogTerm, rest.entries));
  }

  OptionalLong prevLogTermOf(Effect.SendStoredEntries wanted) {
    return restFor(wanted).stream().mapToLong(Rest::prevLogTerm).findAny();
  }

  private Optional<Rest> restFor(Effect.SendStoredEntries wanted) {
    return Optional.ofNullable(byFollower.get(wanted.to()))
        .filter(rest -> rest.term == wanted.term() && rest.prevLogIndex == wanted.prevLogIndex());
  }

  /** Returns the entries of one message, and keeps the others. */
  List<LogEntry> take(RaftLog.EntriesRead read) {
    Effect.SendStoredEntries wanted = read.wanted();
    List<LogEntry> all = read.entries();
    int count = countWithin(all.subList(0, Math.min(all.size(), wanted.maxEntries())), Math.min(maxMessageBytes, wanted.maxBytes()));
    long lastTerm = count == 0 ? read.prevLogTerm() : all.get(count - 1).term();
    byFollower.put(wanted.to(), new Rest(wanted.term(), wanted.prevLogIndex() + count, lastTerm, List.copyOf(all.subList(count, all.size()))));
    return all.subList(0, count);
  }

  /** A first entry that is larger goes alone. */
  private static int countWithin(List<LogEntry> entries, long maxBytes) {
    int count = 0;
    long bytes = 0;
    for (LogEntry entry : entries) {
      bytes += entry.sizeBytes();
      if (count > 0 && bytes > maxBytes) {
        break;
      }
      count++;
    }
    return count;
  }

  /** Frees the entries of followers that are no longer fed from the journal. */
  void tidy(RaftState state) {
    if (!byFollower.isEmpty()) {
      byFollower.keySet().removeIf(follower -> !isFedFromJournal(state, follower));
    }
  }

  private static boolean isFedFromJournal(RaftState state, PeerId follower) {
    Progress progress = state.role() instanceof Role.Leader leader ? leader.followers().get(follower) : null;
    return progress != null && progress.mode() instanceof Progress.Mode.ReadingJournal;
  }
}
