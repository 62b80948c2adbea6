package io.flotilla.simulation.core;

import io.flotilla.raft.Effect;
import io.flotilla.raft.EntryLog;
import io.flotilla.raft.LogEntry;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import java.util.List;
import java.util.Optional;

/** The disk of one replica. Its content survives a crash. */
final class Disk {
  /** Writes become durable in the order in which they were requested. */
  sealed interface Write {}

  record Persist(Effect.Persist asked) implements Write {}

  /** Saves a snapshot that the replica took, or one that a leader sent ({@code installed}). */
  record SaveSnapshot(Snapshot snapshot, boolean installed) implements Write {}

  record Snapshot(long lastIncludedIndex, long lastIncludedTerm, Membership membership, byte[] content) {}

  private long currentTerm;
  private Optional<PeerId> votedFor = Optional.empty();
  private EntryLog log;
  private Optional<Snapshot> snapshot = Optional.empty();

  Disk(Membership initial) {
    log = EntryLog.empty(initial);
  }

  /** A disk that already has a term and entries. */
  Disk(Membership initial, long currentTerm, List<LogEntry> entries) {
    this.currentTerm = currentTerm;
    log = EntryLog.empty(initial).append(entries);
  }

  long currentTerm() {
    return currentTerm;
  }

  Optional<PeerId> votedFor() {
    return votedFor;
  }

  EntryLog log() {
    return log;
  }

  /** Returns a copy for the replica. The disk and the replica both append, and all versions of an {@link EntryLog} must have one owner. */
  EntryLog copyOfLog() {
    return EntryLog.empty(log.baseIndex(), log.baseTerm(), log.baseMembership(), log.baseTimeMillis())
        .append(log.entries(log.baseIndex() + 1, log.lastIndex()));
  }

  Optional<Snapshot> snapshot() {
    return snapshot;
  }

  void write(Write write) {
    switch (write) {
      case Persist(var asked) -> {
        currentTerm = asked.currentTerm();
        votedFor = asked.votedFor();
        log = log.append(asked.entries().stream().filter(entry -> entry.index() > log.baseIndex()).toList());
      }
      case SaveSnapshot(var saved, _) -> {
        if (saved.lastIncludedIndex() > log.baseIndex()) {
          log = log.afterSnapshot(saved.lastIncludedIndex(), saved.lastIncludedTerm(), saved.membership(), 0);
          snapshot = Optional.of(saved);
        }
      }
    }
  }
}
