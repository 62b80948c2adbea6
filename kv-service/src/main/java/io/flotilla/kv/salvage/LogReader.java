package io.flotilla.kv.salvage;

import io.flotilla.persistence.CorruptedDataException;
import io.flotilla.raft.EntryLog;
import io.flotilla.raft.LogEntry;
import io.flotilla.raft.Membership;
import io.flotilla.raft.actor.RaftLogEvent;
import io.flotilla.raft.actor.SnapshotHeader;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Turns the events of a replica's journal into the entries of its log. It passes an entry on as soon as no later event can
 * replace it, because the whole log may not fit into memory beside the state.
 */
final class LogReader {
  private final Consumer<LogEntry> entries;
  /** The entries that are not passed on yet. */
  private EntryLog log;

  LogReader(Optional<SnapshotHeader> snapshot, Consumer<LogEntry> entries) {
    this.entries = entries;
    this.log = snapshot.map(LogReader::logOf).orElseGet(() -> EntryLog.empty(Membership.NONE));
  }

  private static EntryLog logOf(SnapshotHeader header) {
    return EntryLog.empty(header.lastIncludedIndex(), header.lastIncludedTerm(), header.membership(), header.timeMillis())
        .append(header.entriesAfter());
  }

  void onEvent(RaftLogEvent event) {
    switch (event) {
      case RaftLogEvent.Bootstrapped(var membership) -> log = EntryLog.empty(membership);
      case RaftLogEvent.Appended appended -> {
        log = log.append(appended.entries());
        passOnBefore(log.trimmed(0, appended.appliedIndex()));
      }
      case RaftLogEvent.PrefixDropped _ -> { }
      case RaftLogEvent.SnapshotInstalled installed -> {
        if (installed.lastIncludedIndex() > log.baseIndex()) {
          throw new CorruptedDataException("the snapshot at index %d is missing".formatted(installed.lastIncludedIndex()));
        }
      }
    }
  }

  /** Passes on the remaining entries, and returns the end of the log. */
  EntryLog finish() {
    passOnBefore(log.compactTo(log.lastIndex()));
    return log;
  }

  private void passOnBefore(EntryLog rest) {
    log.entries(log.baseIndex() + 1, rest.baseIndex()).forEach(entries);
    log = rest;
  }
}
