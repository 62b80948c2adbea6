package io.flotilla.kv.salvage;

import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.persistence.CorruptedDataException;
import io.flotilla.persistence.SavedHistory;
import io.flotilla.persistence.StoredContent;
import io.flotilla.persistence.StreamedSnapshot;
import io.flotilla.raft.BrokenInvariant;
import io.flotilla.raft.EntryLog;
import io.flotilla.raft.LogEntry;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.RaftLogEvent;
import io.flotilla.raft.actor.SnapshotHeader;
import io.flotilla.raft.machine.LeveledStateMachine;
import io.flotilla.raft.machine.Spilling;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.raft.machine.UnknownEntryException;
import java.io.IOError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A replica of a stopped node.
 *
 * @param place names it in messages, such as the node's folder
 * @param isIntact false if damage may have removed entries that it has acknowledged
 */
public record Replica(String place, GroupId group, PeerId peer, boolean isIntact, SavedHistory history) {
  /** The end of the log, without replaying it. */
  EntryLog logEnd() throws IOException {
    return read(_ -> { }, _ -> { });
  }

  /**
   * Brings a new state machine to the end of the log. Entries that are not known to be committed count too, because this
   * replica would commit them as a leader.
   *
   * @param commands also gets each command after the snapshot
   * @return the end of the log
   * @throws IOException the replica is damaged, or a newer version has written it
   */
  EntryLog replay(StateMachine machine, Consumer<byte[]> commands) throws IOException {
    StateMachine leveled = new LeveledStateMachine(machine, GroupKinds.firstLevelOf(group.name()));
    return read(content -> restore(leveled, content), entry -> {
      if (entry instanceof LogEntry.Command command) {
        commands.accept(command.payload());
        apply(leveled, command);
      }
    });
  }

  private static void restore(StateMachine machine, StoredContent content) {
    try {
      Spilling.restore(machine, content);
    } catch (IOException e) {
      throw new UncheckedIOException(Objects.requireNonNullElse(e.getMessage(), "the snapshot ends early"), e);
    }
  }

  private static void apply(StateMachine machine, LogEntry.Command command) {
    try {
      byte[] _ = machine.apply(command.index(), command.timeMillis(), command.payload());
    } catch (UnknownEntryException unknown) {
      throw unknown;
    } catch (RuntimeException | AssertionError | StackOverflowError _) {
      // A command that throws has no effect, as on a running replica.
    }
  }

  private EntryLog read(Consumer<StoredContent> snapshots, Consumer<LogEntry> entries) throws IOException {
    try {
      Optional<StreamedSnapshot> snapshot = history.snapshot();
      snapshot.ifPresent(saved -> snapshots.accept((StoredContent) saved.content()));
      LogReader reader = new LogReader(snapshot.map(saved -> (SnapshotHeader) saved.header()), entries);
      history.forEachEvent(event -> reader.onEvent((RaftLogEvent) event));
      return reader.finish();
    } catch (CorruptedDataException | UncheckedIOException | BrokenInvariant | UnknownEntryException e) {
      throw new IOException(e.getMessage(), e);
    } catch (IOError unreadable) {
      throw failureOf(unreadable);
    }
  }

  /** A failed read of records on disk, as an exception whose message names the file. */
  public static IOException failureOf(IOError unreadable) {
    return new IOException(unreadable.getCause().getMessage(), unreadable);
  }
}
