package io.flotilla.raft.actor;

import io.flotilla.raft.Effect;
import io.flotilla.raft.Input;
import io.flotilla.raft.LogEntry;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.RaftState;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a follower catch up from the disk. A leader sends stored entries and snapshots, and a follower installs the snapshots. The
 * methods return what the core must learn. Not thread-safe.
 */
final class CatchUp {
  private static final Logger LOG = LoggerFactory.getLogger(RaftPeer.class);

  private final ReplicaSpec replica;
  private final PeerSender sender;
  private final SnapshotTransfers snapshots;
  private final WriteQueue writeQueue;
  private final ReadAhead readAhead;
  private final ActorRef<StateMachineActor.Command> machine;

  /** A leader's snapshot that is saved on this disk, and from which the state machine is being restored. */
  private Optional<SavedSnapshot> installing = Optional.empty();

  CatchUp(ReplicaSpec replica, SnapshotTransfers snapshots, WriteQueue writeQueue, ActorRef<StateMachineActor.Command> machine) {
    this.replica = replica;
    this.sender = new PeerSender(replica);
    this.snapshots = snapshots;
    this.writeQueue = writeQueue;
    this.readAhead = new ReadAhead(replica.settings().catchUpMessageBytes());
    this.machine = machine;
  }

  /** Either way, {@code peer} gets the entries as an {@link RaftLog.EntriesRead}. */
  void readEntries(Effect.SendStoredEntries wanted, ActorRef<RaftLog.Command> log, ActorRef<RaftPeer.Command> peer) {
    readAhead.find(wanted).ifPresentOrElse(peer::tell,
        () -> log.tell(new RaftLog.Command.ReadEntries(wanted, readAhead.prevLogTermOf(wanted))));
  }

  void onTimerFired(RaftState state) {
    readAhead.tidy(state);
  }

  List<Input> onEntriesRead(RaftLog.EntriesRead read) {
    Effect.SendStoredEntries wanted = read.wanted();
    List<LogEntry> entries = readAhead.take(read);
    sender.sendInBulk(wanted.to(), new RaftMessage.AppendEntries(wanted.term(), replica.self(), wanted.prevLogIndex(),
        read.prevLogTerm(), entries, wanted.leaderCommit(), wanted.round(), wanted.timeMillis()));
    long lastIndex = wanted.prevLogIndex() + entries.size();
    return List.of(new Input.BytesSent(wanted.to(), wanted.term(), lastIndex, LogEntry.sizeOf(entries)),
        new Input.StoredEntriesSent(wanted.to(), wanted.term(), wanted.prevLogIndex(), lastIndex));
  }

  List<Input> onEvent(RaftState state, SnapshotTransfers.Event event) {
    return switch (event) {
      case SnapshotTransfers.ChunkRead(var to, var chunk)     -> onChunkRead(to, chunk);
      case SnapshotTransfers.ChunkMissing(var wanted)         -> onChunkMissing(wanted);
      case SnapshotTransfers.ChunkReadFailed failed           -> onChunkReadFailed(state, failed);
      case SnapshotTransfers.ChunkStored(var index, var next) -> List.of(new Input.SnapshotChunkStored(index, next));
      case SnapshotTransfers.ContentSpooled spooled           -> onContentSpooled(state, spooled);
      case SnapshotTransfers.Tidy _                           -> onTidy(state);
      case SnapshotTransfers.SpoolFailed(var cause)           ->
          throw new IllegalStateException("%s cannot store its leader's snapshot".formatted(replica), cause);
    };
  }

  private List<Input> onChunkRead(PeerId to, RaftMessage.InstallSnapshot chunk) {
    snapshots.onRead(to);
    sender.sendInBulk(to, chunk);
    return List.of(new Input.BytesSent(to, chunk.term(), chunk.lastIncludedIndex(), chunk.data().length));
  }

  private List<Input> onChunkMissing(Effect.SendSnapshotChunk wanted) {
    snapshots.onRead(wanted.to());
    return List.of(new Input.SnapshotGone(wanted.to(), wanted.lastIncludedIndex()));
  }

  private List<Input> onChunkReadFailed(RaftState state, SnapshotTransfers.ChunkReadFailed failed) {
    snapshots.onRead(failed.to());
    LOG.warn("{} t{} could not read its snapshot for {}", replica, state.currentTerm(), failed.to(), failed.cause());
    return List.of();
  }

  private List<Input> onContentSpooled(RaftState state, SnapshotTransfers.ContentSpooled spooled) {
    Effect.InstallSnapshot install = spooled.install();
    writeQueue.snapshot(new RaftLog.Command.InstallSnapshot(install.lastIncludedIndex(), install.lastIncludedTerm(),
        install.membership(), state.time().millis(), spooled.content()));
    return List.of();
  }

  private List<Input> onTidy(RaftState state) {
    snapshots.tidy(state);
    return List.of();
  }

  /** Restores the state from the saved snapshot. The copy in the spool could be overwritten while it is read. */
  List<Input> onSnapshotInstalled(SavedSnapshot snapshot) {
    snapshots.discardSpool();
    installing = Optional.of(snapshot);
    machine.tell(new StateMachineActor.Restore(snapshot.lastIncludedIndex(), () -> Optional.of(snapshots.find(snapshot))));
    return List.of();
  }

  /**
   * The core accepts no entries before this input. Otherwise entries and the next snapshot would pile up in memory while the state
   * machine is being restored.
   */
  Input.SnapshotInstalled onStateRestored(RaftState state) {
    SavedSnapshot snapshot = installing.orElseThrow();
    installing = Optional.empty();
    snapshots.onSaved(state, snapshot);
    return new Input.SnapshotInstalled(snapshot.lastIncludedIndex(), snapshot.lastIncludedTerm(), snapshot.membership());
  }
}
