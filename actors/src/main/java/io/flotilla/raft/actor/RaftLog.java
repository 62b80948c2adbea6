package io.flotilla.raft.actor;

import static io.flotilla.raft.Checks.check;

import io.flotilla.persistence.ContentWithFiles;
import io.flotilla.persistence.CorruptedDataException;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.persistence.StoredContent;
import io.flotilla.persistence.StreamedSnapshot;
import io.flotilla.raft.Effect;
import io.flotilla.raft.EntryLog;
import io.flotilla.raft.LogEntry;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.Status;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.DeleteMessagesFailure;
import org.apache.pekko.persistence.DeleteMessagesSuccess;
import org.apache.pekko.persistence.DeleteSnapshotsFailure;
import org.apache.pekko.persistence.DeleteSnapshotsSuccess;
import org.apache.pekko.persistence.RecoveryCompleted;
import org.apache.pekko.persistence.SaveSnapshotFailure;
import org.apache.pekko.persistence.SaveSnapshotSuccess;
import org.apache.pekko.persistence.SnapshotOffer;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores a replica's term, vote, entries and snapshots on disk. {@link RaftPeer} sends one batch at a time. This actor stops when the journal
 * fails or rejects a write. Otherwise the replica could promise something that is not on disk.
 *
 * <p>This is a classic persistent actor for two reasons. A typed one accepts no commands while it saves a snapshot, so all commits of the group
 * would wait until a state of a gigabyte is written. It also cannot delete events up to a snapshot that was taken on demand.
 */
final class RaftLog extends AbstractPersistentActor {
  sealed interface Command {
    /** Writes this batch to the journal. Answered by {@link Persisted}. */
    record Append(long upToWriteNumber, RaftLogEvent.Appended batch) implements Command {}

    /**
     * Saves the state machine's content as of {@code lastIncludedIndex}, which must be in the log.
     *
     * @param needed what followers still need of earlier snapshots and of the log
     */
    record SaveSnapshot(long lastIncludedIndex, SnapshotContent content, Needed needed) implements Command {}

    /** Deletes a snapshot that is not the latest. */
    record DeleteSnapshot(long sequenceNr) implements Command {}

    /**
     * Reads these entries from the journal. Answered by {@link EntriesRead} if they are still there.
     *
     * @param prevLogTerm if it is known, the event with the entry before them need not be read
     */
    record ReadEntries(Effect.SendStoredEntries wanted, OptionalLong prevLogTerm) implements Command {}

    /** Saves a snapshot that a leader sent. Answered by {@link SnapshotInstalled}. */
    record InstallSnapshot(long lastIncludedIndex, long lastIncludedTerm, Membership membership, long timeMillis, StoredContent content)
        implements Command {}
  }

  /**
   * What the followers need that are catching up.
   *
   * @param snapshotSequenceNr the oldest snapshot that is being sent
   * @param logAfter the followers need the entries after this index
   * @param retainedFrom the entries before this index are deleted even if {@code retain-log-size} would keep them,
   *     except for a short tail
   */
  record Needed(long snapshotSequenceNr, long logAfter, long retainedFrom) {
    static final Needed NOTHING = new Needed(Long.MAX_VALUE, Long.MAX_VALUE, 0);
  }

  /** Messages to this replica's own {@link RaftPeer}. */
  sealed interface Reply extends RaftPeer.Command {}

  /**
   * What was recovered from disk.
   *
   * @param log the end of the log. This copy belongs to the receiver
   * @param snapshot the latest snapshot
   * @param state the state as of the beginning of {@code log}
   * @param storedIndex the disk has the term of this entry, and all entries after it
   * @param replayedBytes size of the entries between the snapshot and {@code log}
   */
  record Recovered(long currentTerm, Optional<PeerId> votedFor, EntryLog log, Optional<SavedSnapshot> snapshot, StateSource state,
      long storedIndex, long replayedBytes) implements Reply {}

  record Persisted(long upToWriteNumber) implements Reply {}

  /**
   * The snapshot is durable.
   *
   * @param storedIndex the disk still has the term of this entry, and all entries after it
   * @param surplusBytes how much of the covered log could be reclaimed if no follower needed it
   */
  record SnapshotSaved(SavedSnapshot snapshot, long storedIndex, long surplusBytes) implements Reply {}

  /** Not fatal: the log only stays longer than necessary. */
  record SnapshotNotSaved(long lastIncludedIndex, Throwable cause) implements Reply {}

  record SnapshotInstalled(SavedSnapshot snapshot) implements Reply {}

  /** Has all entries of the events that were read, which may be more than are wanted. */
  record EntriesRead(Effect.SendStoredEntries wanted, long prevLogTerm, List<LogEntry> entries) implements Reply {}

  /**
   * A snapshot that is being saved.
   *
   * @param event written once the snapshot is saved; makes it take effect
   * @param isInstalled whether a leader sent it; otherwise this replica took it
   */
  private record Saving(long lastIncludedIndex, long lastIncludedTerm, Membership membership, RaftLogEvent event, boolean isInstalled,
      boolean hasFiles, Needed needed) {
    SavedSnapshot snapshot(long sequenceNr) {
      return new SavedSnapshot(lastIncludedIndex, lastIncludedTerm, membership, sequenceNr, hasFiles);
    }

    /** An append names the term of the entry before it. Without that term, the follower would need all files again. */
    boolean keepsTermForFollower() {
      return hasFiles && needed.logAfter() < lastIncludedIndex;
    }

    Reply reply(long sequenceNr, long storedIndex, long surplusBytes) {
      return isInstalled ? new SnapshotInstalled(snapshot(sequenceNr))
          : new SnapshotSaved(snapshot(sequenceNr), storedIndex, surplusBytes);
    }
  }

  private record DamageFound(CorruptedDataException damage) {}

  private record RetainedLogRead(Optional<JournalIndex> index) {}

  private static final Logger LOG = LoggerFactory.getLogger(RaftLog.class);

  private final ReplicaSpec replica;
  private final String persistenceId;
  private final ActorRef<? super Reply> peer;
  private final Executor blocking;

  private long currentTerm;
  private Optional<PeerId> votedFor = Optional.empty();
  private EntryLog log = EntryLog.empty(Membership.NONE);
  private final JournalIndex journalIndex;

  /** The log entries that were saved with the latest snapshot. Later events may have replaced the last ones. */
  private EntryLog savedLog = EntryLog.empty(Membership.NONE);

  private Optional<SavedSnapshot> latestSnapshot = Optional.empty();
  private Optional<StoredContent> recoveredContent = Optional.empty();
  private Optional<Saving> saving = Optional.empty();
  private Optional<Command.InstallSnapshot> installNext = Optional.empty();
  private boolean blank = true;

  private RaftLog(ReplicaSpec replica, ActorRef<? super Reply> peer) {
    this.replica = replica;
    this.persistenceId = replica.persistenceId();
    this.peer = peer;
    this.journalIndex = new JournalIndex(replica.settings().retainLogBytes());
    this.blocking = Adapter.toTyped(getContext().getSystem()).dispatchers().lookup(DispatcherSelector.blocking());
  }

  static Props props(ReplicaSpec replica, ActorRef<? super Reply> peer) {
    return Props.create(RaftLog.class, () -> new RaftLog(replica, peer))
        .withDispatcher(RaftGroupSettings.DISPATCHER);
  }

  @Override
  public String persistenceId() {
    return persistenceId;
  }

  @Override
  public Receive createReceiveRecover() {
    return receiveBuilder()
        .match(SnapshotOffer.class, this::onSnapshotOffer)
        .match(RaftLogEvent.class, this::onEvent)
        .match(RecoveryCompleted.class, _ -> onRecoveryCompleted())
        .build();
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .match(Command.class, this::onCommand)
        .match(RetainedLogRead.class, this::onRetainedLogRead)
        .match(DamageFound.class, this::onDamageFound)
        .match(Status.Failure.class, this::onRetainedLogFailed)
        .match(SaveSnapshotSuccess.class, this::onSaveSnapshotSuccess)
        .match(SaveSnapshotFailure.class, this::onSaveSnapshotFailure)
        .match(DeleteMessagesSuccess.class, _ -> {})
        .match(DeleteSnapshotsSuccess.class, _ -> {})
        .match(DeleteMessagesFailure.class, failure -> logDeletionFailure(failure.cause()))
        .match(DeleteSnapshotsFailure.class, failure -> logDeletionFailure(failure.cause()))
        .build();
  }

  private void onSnapshotOffer(SnapshotOffer offer) {
    StreamedSnapshot snapshot = (StreamedSnapshot) offer.snapshot();
    SnapshotHeader header = (SnapshotHeader) snapshot.header();
    currentTerm = header.currentTerm();
    votedFor = header.votedFor();
    log = EntryLog.empty(header.lastIncludedIndex(), header.lastIncludedTerm(), header.membership(), header.timeMillis())
        .append(header.entriesAfter());
    blank = false;
    latestSnapshot = Optional.of(new SavedSnapshot(header.lastIncludedIndex(), header.lastIncludedTerm(), header.membership(),
        offer.metadata().sequenceNr(), snapshot.content() instanceof ContentWithFiles));
    recoveredContent = Optional.of((StoredContent) snapshot.content());
    savedLog = log;
  }

  /** Applies an event to this actor's view of the log, both during recovery and after each new write. */
  private void onEvent(RaftLogEvent event) {
    blank = false;
    switch (event) {
      case RaftLogEvent.Bootstrapped(var membership) -> log = EntryLog.empty(membership);
      case RaftLogEvent.Appended appended -> {
        check(appended.currentTerm() >= currentTerm, "term %d on disk does not fall to %d", currentTerm, appended.currentTerm());
        currentTerm = appended.currentTerm();
        votedFor = appended.votedFor();
        log = log.append(appended.entries()).trimmed(0, appended.appliedIndex());
        journalIndex.onAppended(lastSequenceNr(), appended.entries());
      }
      case RaftLogEvent.PrefixDropped(var lastIncludedIndex) -> log = log.compactTo(lastIncludedIndex);
      case RaftLogEvent.SnapshotInstalled installed -> {
        if (!log.matches(installed.lastIncludedIndex(), installed.lastIncludedTerm())) {
          journalIndex.clear();
        }
        log = log.afterSnapshot(installed.lastIncludedIndex(), installed.lastIncludedTerm(), installed.membership(), installed.timeMillis());
      }
    }
  }

  /**
   * Sequence numbers survive the deletion of events, so they do not show whether the replica is new. The name of a deleted group may be used
   * again.
   */
  private void onRecoveryCompleted() {
    if (blank) {
      persist(new RaftLogEvent.Bootstrapped(replica.bootstrap()), event -> {
        onEvent(event);
        reportRecovered(Optional.empty());
      });
    } else {
      latestSnapshot.filter(SavedSnapshot::hasFiles) // Older ones would keep every file that a compaction has replaced.
          .ifPresent(latest -> deleteSnapshots(SnapshotSelectionCriteria.create(latest.sequenceNr() - 1, Long.MAX_VALUE)));
      latestSnapshot.ifPresentOrElse(this::readRetainedLog, () -> reportRecovered(Optional.empty()));
    }
  }

  /** Pekko replays only the events after the snapshot. Followers that were away need those before it too. */
  private void readRetainedLog(SavedSnapshot snapshot) {
    org.apache.pekko.actor.ActorRef self = getSelf();
    CompletableFuture<?> _ = CompletableFuture.supplyAsync(() -> RetainedLog.read(replica, snapshot), blocking)
        .whenComplete((retained, failure) -> self.tell(failure == null ? new RetainedLogRead(retained) : new Status.Failure(failure), self));
  }

  private void onRetainedLogRead(RetainedLogRead read) {
    if (read.index().isEmpty()) { // Otherwise the events would seem to lead to the next snapshot.
      deleteMessages(latestSnapshot.orElseThrow().sequenceNr());
    }
    reportRecovered(read.index());
  }

  private void onRetainedLogFailed(Status.Failure failure) {
    throw new IllegalStateException("%s cannot read the events before its snapshot".formatted(replica), failure.cause());
  }

  private void reportRecovered(Optional<JournalIndex> retained) {
    // An EntryLog and its versions belong to one thread. So the peer gets its own copy, which shares the entries.
    EntryLog peersLog = EntryLog.empty(log.baseIndex(), log.baseTerm(), log.baseMembership(), log.baseTimeMillis())
        .append(log.entries(log.baseIndex() + 1, log.lastIndex()));
    RecoveredState state = new RecoveredState(recoveredContent, reader(), savedEntries(), journalIndex.sections(), log.baseIndex());
    long replayedBytes = journalIndex.bytesUpTo(log.baseIndex());
    retained.ifPresent(journalIndex::addOlder);
    peer.tell(new Recovered(currentTerm, votedFor, peersLog, latestSnapshot, state, storedIndex(), replayedBytes));
    recoveredContent = Optional.empty();
  }

  private long storedIndex() {
    return Math.min(savedLog.baseIndex(), journalIndex.firstIndex());
  }

  private JournalReader reader() {
    return new JournalReader(replica.journalArchive(), persistenceId());
  }

  private void onCommand(Command command) {
    switch (command) {
      case Command.Append append -> onAppend(append);
      case Command.SaveSnapshot save -> onSaveSnapshot(save);
      case Command.InstallSnapshot install -> onInstallSnapshot(install);
      case Command.DeleteSnapshot(var sequenceNr) -> onDeleteSnapshot(sequenceNr);
      case Command.ReadEntries(var wanted, var prevLogTerm) -> onReadEntries(wanted, prevLogTerm);
    }
  }

  private void onDeleteSnapshot(long sequenceNr) {
    long latest = latestSnapshot.orElseThrow().sequenceNr();
    check(sequenceNr < latest, "snapshot %d is older than the latest, %d", sequenceNr, latest);
    deleteSnapshots(SnapshotSelectionCriteria.create(sequenceNr, Long.MAX_VALUE, sequenceNr, 0));
  }

  private void onAppend(Command.Append append) {
    // Pekko passes the event to the journal plugin: on a node, this is io.flotilla.persistence.rocksdb.RocksJournal.
    persist(append.batch(), event -> {
      onEvent(event);
      peer.tell(new Persisted(append.upToWriteNumber()));
    });
  }

  private void onSaveSnapshot(Command.SaveSnapshot save) {
    long index = save.lastIncludedIndex();
    if (saving.isPresent() || index <= latestSnapshot.map(SavedSnapshot::lastIncludedIndex).orElse(0L)) {
      peer.tell(new SnapshotNotSaved(index, new IllegalStateException("another snapshot is being saved, or a newer one exists")));
      return;
    }
    save(new Saving(index, log.termAt(index), log.membershipAt(index), new RaftLogEvent.PrefixDropped(index),
        false, save.content() instanceof SpilledContent, save.needed()), log.compactTo(index), save.content());
  }

  private void onInstallSnapshot(Command.InstallSnapshot install) {
    if (saving.isPresent()) {
      installNext = Optional.of(install);
      return;
    }
    save(new Saving(install.lastIncludedIndex(), install.lastIncludedTerm(), install.membership(),
        new RaftLogEvent.SnapshotInstalled(install.lastIncludedIndex(), install.lastIncludedTerm(), install.membership(),
            install.timeMillis()),
        true, install.content() instanceof ContentWithFiles, Needed.NOTHING),
        log.afterSnapshot(install.lastIncludedIndex(), install.lastIncludedTerm(), install.membership(), install.timeMillis()),
        install.content());
  }

  /** Saves a snapshot while writes continue. The snapshot covers all events up to now, and recovery replays the later ones. */
  private void save(Saving snapshot, EntryLog logAfter, SnapshotContent content) {
    saving = Optional.of(snapshot);
    saveSnapshot(new StreamedSnapshot(new SnapshotHeader(currentTerm, votedFor, snapshot.lastIncludedIndex(),
        snapshot.lastIncludedTerm(), snapshot.membership(), logAfter.baseTimeMillis(), logAfter.entries(logAfter.baseIndex() + 1, logAfter.lastIndex())),
        content));
  }

  /** Drops the part of the log that the snapshot covers. After a crash before this event, the replica recovers from the older snapshot. */
  private void onSaveSnapshotSuccess(SaveSnapshotSuccess success) {
    Saving saved = saving.orElseThrow();
    persist(saved.event(), event -> {
      onEvent(event);
      saving = Optional.empty();
      long sequenceNr = success.metadata().sequenceNr();
      deleteWhatIsCovered(saved, sequenceNr);
      latestSnapshot = Optional.of(saved.snapshot(sequenceNr));
      if (!isSavedLogNeeded(saved)) {
        savedLog = EntryLog.empty(saved.lastIncludedIndex(), saved.lastIncludedTerm(), saved.membership(), 0);
      }
      peer.tell(saved.reply(sequenceNr, storedIndex(), surplusBytes(saved)));
      installWhatWaits();
    });
  }

  /** Whether a follower continues after an entry whose term only an earlier snapshot has, such as the one that it is receiving. */
  private boolean isSavedLogNeeded(Saving saved) {
    long logAfter = saved.needed().logAfter();
    return saved.keepsTermForFollower() && savedLog.baseIndex() <= logAfter && logAfter < journalIndex.firstIndex();
  }

  private void onSaveSnapshotFailure(SaveSnapshotFailure failure) {
    Saving failed = saving.orElseThrow();
    saving = Optional.empty();
    if (failed.isInstalled()) {
      throw new IllegalStateException("%s cannot save the snapshot that its leader sent".formatted(replica), failure.cause());
    }
    peer.tell(new SnapshotNotSaved(failed.lastIncludedIndex(), failure.cause()));
    installWhatWaits();
  }

  private void installWhatWaits() {
    Optional<Command.InstallSnapshot> waiting = installNext;
    installNext = Optional.empty();
    waiting.ifPresent(this::onInstallSnapshot);
  }

  /**
   * Deletes what the new snapshot covers, with three exceptions: a part of the log for followers that were unreachable, the previous snapshot,
   * and snapshots that are being sent. {@link SnapshotTransfers} has a previous snapshot with files deleted sooner.
   */
  private void deleteWhatIsCovered(Saving saved, long sequenceNr) {
    long keptAfter = saved.needed().logAfter() - (saved.keepsTermForFollower() ? 1 : 0);
    journalIndex.forgetBefore(saved.needed().retainedFrom(), surplusBytes(saved));
    deleteMessages(Math.min(sequenceNr, journalIndex.forget(saved.lastIncludedIndex(), keptAfter) - 1));
    latestSnapshot.ifPresent(former ->
        deleteSnapshots(SnapshotSelectionCriteria.create(Math.min(former.sequenceNr(), saved.needed().snapshotSequenceNr()) - 1, Long.MAX_VALUE)));
  }

  private long surplusBytes(Saving saved) {
    long tailBytes = Reclamation.tailBytes(replica.settings(), saved.membership());
    return Math.max(0, journalIndex.bytesUpTo(saved.lastIncludedIndex() - 1) - tailBytes);
  }

  // Old entries for followers that are far behind

  private void onReadEntries(Effect.SendStoredEntries wanted, OptionalLong prevLogTerm) {
    long prevLogIndex = wanted.prevLogIndex();
    long minBytes = Math.min(replica.settings().catchUpMessageBytes(), wanted.maxBytes());
    boolean isInJournal = prevLogIndex >= journalIndex.firstIndex();
    EntryLog beginning = isInJournal ? EntryLog.empty(prevLogIndex, prevLogTerm.orElse(0), Membership.NONE, 0) : savedEntries();
    if (!isInJournal && !beginning.covers(prevLogIndex)) {
      return; // a newer snapshot has replaced them
    }
    long firstNeeded = prevLogIndex + (prevLogTerm.isPresent() ? 1 : 0);
    Optional<JournalIndex.Section> section = journalIndex.find(Math.max(firstNeeded, journalIndex.firstIndex()), minBytes);
    if (section.isEmpty() && isInJournal) {
      return; // The core asks again.
    }
    JournalReader reader = reader();
    org.apache.pekko.actor.ActorRef self = getSelf();
    Supplier<EntryLog> watched = () -> replica.watchdog().disk().call(() -> reader.read(beginning, section));
    CompletableFuture<?> _ = CompletableFuture.supplyAsync(watched, blocking).whenComplete((read, failure) -> {
      if (failure == null) {
        peer.tell(new EntriesRead(wanted, read.termAt(prevLogIndex), read.entries(prevLogIndex + 1, read.lastIndex())));
      } else if (failure.getCause() instanceof CorruptedDataException damage) {
        self.tell(new DamageFound(damage), self);
      } else { // they may have been deleted in the meantime
        LOG.debug("{} cannot read entries from its journal: {}", replica, failure.toString());
      }
    });
  }

  /** Another replica must lead. Otherwise the follower would wait for these entries forever. */
  private void onDamageFound(DamageFound found) {
    throw new IllegalStateException("%s cannot read the entries that a follower needs".formatted(replica), found.damage());
  }

  /** The entries that were saved with the latest snapshot and are not in the journal. */
  private EntryLog savedEntries() {
    return savedLog.truncateFrom(Math.max(savedLog.baseIndex() + 1, journalIndex.firstIndex()));
  }

  private void logDeletionFailure(Throwable cause) {
    LOG.warn("{} could not delete what its snapshot replaces, and will try again with the next snapshot", replica, cause);
  }

  @Override
  public void onPersistRejected(Throwable cause, Object event, long seqNr) {
    throw new IllegalStateException("%s: the journal rejected event %d".formatted(replica, seqNr), cause);
  }

  /** Pekko restarts a classic actor that fails. This one must stop instead. Otherwise the peer would not know that writes were lost. */
  @Override
  public void postRestart(Throwable cause) {
    getContext().stop(getSelf());
  }
}
