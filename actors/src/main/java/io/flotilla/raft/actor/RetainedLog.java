package io.flotilla.raft.actor;

import io.flotilla.raft.LogEntry;
import java.util.List;
import java.util.Optional;

/** Indexes the events that a journal has kept although its latest snapshot covers them. Followers that were away need their entries. */
final class RetainedLog {
  /** The start of the replica waits for the reading. Under a light load, a journal retains a million events with one entry each. */
  private static final int MAX_EVENTS = 50_000;

  private final SavedSnapshot snapshot;
  private final JournalIndex index;
  private long lastIndex;
  private boolean leadsToSnapshot;

  private RetainedLog(SavedSnapshot snapshot, JournalIndex index) {
    this.snapshot = snapshot;
    this.index = index;
  }

  /**
   * Reads the events. The result is empty unless their log has the snapshot's last entry. Only then is it known to be committed
   * (§5.3). A leader's snapshot may have replaced a log with other entries. Blocks.
   */
  static Optional<JournalIndex> read(ReplicaSpec replica, SavedSnapshot snapshot) {
    RetainedLog log = new RetainedLog(snapshot, new JournalIndex(replica.settings().retainLogBytes()));
    replica.journalArchive().forEach(replica.persistenceId(), Math.max(1, snapshot.sequenceNr() - MAX_EVENTS), snapshot.sequenceNr(),
        (event, sequenceNr) -> log.onEvent((RaftLogEvent) event, sequenceNr));
    return log.leadsToSnapshot ? Optional.of(log.index) : Optional.empty();
  }

  private void onEvent(RaftLogEvent event, long sequenceNr) {
    switch (event) {
      case RaftLogEvent.Appended appended when !appended.entries().isEmpty() -> onAppended(sequenceNr, appended.entries());
      case RaftLogEvent.Bootstrapped _, RaftLogEvent.SnapshotInstalled _ -> forget();
      case RaftLogEvent.Appended _, RaftLogEvent.PrefixDropped _ -> { }
    }
  }

  private void onAppended(long sequenceNr, List<LogEntry> entries) {
    long firstIndex = entries.getFirst().index();
    if (firstIndex > lastIndex + 1) {
      forget();
    }
    if (firstIndex <= snapshot.lastIncludedIndex()) {
      leadsToSnapshot = entries.stream()
          .anyMatch(entry -> entry.index() == snapshot.lastIncludedIndex() && entry.term() == snapshot.lastIncludedTerm());
    }
    index.onAppended(sequenceNr, entries);
    lastIndex = entries.getLast().index();
  }

  private void forget() {
    index.clear();
    leadsToSnapshot = false;
  }
}
