package io.flotilla.raft.actor;

import io.flotilla.raft.IncomingSnapshot;
import io.flotilla.raft.Input;
import io.flotilla.raft.LogEntry;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import io.flotilla.raft.actor.Reclamation.Status;
import io.flotilla.raft.machine.SlowWork;
import io.flotilla.raft.machine.Spilling;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Takes snapshots of the state machine and saves them, one at a time. The cycle: {@link #maybeBegin}, {@link #onTaken}, and {@link #onSaved}. If
 * the snapshot cannot be saved, {@link #onNotSaved} and later {@link #onRetry} follow. Not thread-safe.
 */
final class SnapshotCycle {
  /** A snapshot could not be saved a while ago. */
  enum Retry implements RaftPeer.Command { INSTANCE }

  private static final Duration RETRY_DELAY = Duration.ofSeconds(10);
  /** RocksDB recovers by itself only from a full disk. After other failures, it must be opened again. */
  private static final int MAX_FAILED_SPILLS = 5;

  private final ActorContext<RaftPeer.Command> context;
  private final TimerScheduler<RaftPeer.Command> scheduler;
  private final ReplicaSpec replica;
  private final ActorRef<StateMachineActor.Command> machine;
  private final WriteQueue writeQueue;
  private final SnapshotTransfers transfers;
  private final NodeBudget.Share budget;
  private final Reclamation reclamation;
  private long bytesSinceSnapshot;
  private long bytesUnderWay;
  private boolean underWay;
  private boolean isReplaySlow;
  /** Since the last saved snapshot of a state machine with records on disk. */
  private int failedSpills;

  SnapshotCycle(ActorContext<RaftPeer.Command> context, TimerScheduler<RaftPeer.Command> scheduler, ReplicaSpec replica,
      ActorRef<StateMachineActor.Command> machine, WriteQueue writeQueue, SnapshotTransfers transfers, NodeBudget.Share budget) {
    this.context = context;
    this.scheduler = scheduler;
    this.replica = replica;
    this.machine = machine;
    this.writeQueue = writeQueue;
    this.transfers = transfers;
    this.budget = budget;
    this.reclamation = new Reclamation(replica);
  }

  /** Sets the size of the log that was applied after the latest snapshot, before the replica stopped. */
  void onRecovered(long replayedBytes) {
    bytesSinceSnapshot = replayedBytes;
  }

  void onCommitted(List<LogEntry> entries) {
    for (LogEntry entry : entries) {
      bytesSinceSnapshot += entry.sizeBytes();
    }
  }

  /** See {@link SlowWork#isReplaySlow}. */
  void useSlowReplay(boolean isSlow) {
    isReplaySlow = isSlow;
  }

  /** Whether a snapshot could spill the state machine's tree now. */
  boolean canSpill(RaftState state, Spilling.Usage records) {
    RaftGroupSettings settings = replica.settings();
    boolean isAllowed = records.isOnDisk() || (records.maySpill() && settings.recordsInMemoryBytes().isPresent());
    return isAllowed && replica.databases().isPresent() && settings.snapshotAfterEntries() > 0
        && state.lastApplied() > state.snapshotIndex();
  }

  /** Begins a snapshot if one is due and none is in progress. */
  void maybeBegin(RaftState state, long stateSizeBytes) {
    Spilling.Usage records = budget.records();
    boolean spills = canSpill(state, records) && (records.needsSnapshot() || hasUnsavedSpill(records) || budget.isSpillDue());
    if (!underWay && !isInstalling(state) && (spills || isDue(state, rewrittenBytes(stateSizeBytes)))) {
      begin(spills);
    }
  }

  /** A snapshot of a machine with records on disk rewrites none of them. */
  private long rewrittenBytes(long stateSizeBytes) {
    Spilling.Usage records = budget.records();
    return stateSizeBytes - (records.isOnDisk() ? records.treeBytes() + records.frozenBytes() : 0);
  }

  private void begin(boolean spills) {
    underWay = true;
    bytesUnderWay = bytesSinceSnapshot;
    machine.tell(new StateMachineActor.TakeSnapshot(spills));
  }

  Behavior<RaftPeer.Command> onReclaim(RaftState state, Reclamation.Reclaim request, long stateSizeBytes) {
    reclamation.onRequest(request);
    request.replyTo().tell(maybeBeginStep(state, request, stateSizeBytes));
    return Behaviors.same();
  }

  private Status maybeBeginStep(RaftState state, Reclamation.Reclaim request, long stateSizeBytes) {
    if (replica.settings().snapshotAfterEntries() == 0) {
      return Status.SNAPSHOTS_OFF;
    }
    long snapshotBytes = rewrittenBytes(stateSizeBytes);
    if (!reclamation.isNeeded(request, state, budget.records(), bytesSinceSnapshot, snapshotBytes,
        transfers.awaitedMatchIndex(state))) {
      return Status.DONE;
    }
    if (reclamation.isPaused() || scheduler.isTimerActive(Retry.INSTANCE)) {
      return Status.NO_ROOM;
    }
    if (reclamation.isBackingOff()) {
      return Status.DONE;
    }
    if (underWay || isInstalling(state) || transfers.isSending(state)) { // On a full disk, a step would end the transfer.
      return Status.WORKING;
    }
    if (stateSizeBytes >= request.spareBytes()) {
      return Status.NO_ROOM;
    }
    if (state.lastApplied() <= state.snapshotIndex() || state.lastApplied() < request.upToIndex().orElse(0)) {
      reclamation.onEntryNeeded(state);
      return Status.NEEDS_ENTRY;
    }
    reclamation.beginStep(state, budget.records(), snapshotBytes);
    begin(false);
    return Status.WORKING;
  }

  /** Only a saved snapshot frees the frozen trees for certain, and the files that the former snapshot keeps. */
  private boolean hasUnsavedSpill(Spilling.Usage records) {
    return records.isOnDisk() && (failedSpills > 0 || records.frozenBytes() > 0);
  }

  /** The leader's snapshot replaces the state, and a second one at its index would be refused. */
  private static boolean isInstalling(RaftState state) {
    return state.role() instanceof Role.Follower follower && follower.incoming().filter(IncomingSnapshot::installing).isPresent();
  }

  /**
   * Unless its replay is slow, the log since the last snapshot must be at least as large as the state. So snapshots at most double the bytes that
   * the disk writes, and a replica reads at most twice its state when it starts.
   */
  private boolean isDue(RaftState state, long stateSizeBytes) {
    RaftGroupSettings settings = replica.settings();
    long entries = state.lastApplied() - state.snapshotIndex();
    boolean enough = entries >= settings.snapshotAfterEntries()
        || (settings.snapshotAfterBytes() > 0 && bytesSinceSnapshot >= settings.snapshotAfterBytes());
    return settings.snapshotAfterEntries() > 0 && enough && entries > 0 && (bytesSinceSnapshot >= stateSizeBytes || isReplaySlow);
  }

  /**
   * Queues the snapshot behind all writes requested so far. An entry may be committed and applied before it is on this disk, but {@link RaftLog}
   * needs it to save the snapshot.
   */
  Behavior<RaftPeer.Command> onTaken(RaftState state, StateMachineActor.SnapshotTaken taken) {
    long index = taken.lastIncludedIndex();
    writeQueue.snapshot(reclamation.isInStep()
        ? new RaftLog.Command.SaveSnapshot(index, reclamation.withCompaction(taken.content()), transfers.neededAtLeast(state, index))
        : new RaftLog.Command.SaveSnapshot(index, taken.content(), transfers.needed(state)));
    return Behaviors.same();
  }

  /** The snapshot is durable. Returns the input that reports this to the core. */
  Input onSaved(RaftState state, RaftLog.SnapshotSaved saved) {
    SavedSnapshot snapshot = saved.snapshot();
    underWay = false;
    bytesSinceSnapshot -= bytesUnderWay;
    failedSpills = 0;
    transfers.onSaved(state, snapshot);
    if (reclamation.isInStep()) {
      reclamation.onSaved(snapshot.lastIncludedIndex(), saved.surplusBytes());
      transfers.deleteFormer(state);
    }
    if (snapshot.hasFiles()) { // The frozen trees are gone.
      machine.tell(StateMachineActor.ReportProgress.INSTANCE);
    }
    context.getLog().info("{} t{} saved a snapshot up to {}/{}", replica, state.currentTerm(), snapshot.lastIncludedTerm(),
        snapshot.lastIncludedIndex());
    return new Input.SnapshotSaved(snapshot.lastIncludedIndex(), saved.storedIndex());
  }

  Behavior<RaftPeer.Command> onNotSaved(RaftState state, RaftLog.SnapshotNotSaved notSaved) {
    boolean isLasting = failedSpills >= MAX_FAILED_SPILLS && replica.hasRoom().getAsBoolean();
    if (isLasting || ReplicaSupervisor.damageIn(notSaved.cause()).isPresent()) {
      throw new IllegalStateException("%s cannot spill its records".formatted(replica), notSaved.cause());
    }
    reclamation.onNotSaved();
    if (budget.records().isOnDisk()) {
      failedSpills++;
      machine.tell(StateMachineActor.ReportProgress.INSTANCE); // The spill itself may have succeeded.
    }
    context.getLog().warn("{} t{} could not save a snapshot up to {}, and will try again", replica, state.currentTerm(),
        notSaved.lastIncludedIndex(), notSaved.cause());
    scheduler.startSingleTimer(Retry.INSTANCE, Retry.INSTANCE, RETRY_DELAY);
    return Behaviors.same();
  }

  /** Gives up the snapshot that failed. The log that it would have covered still counts towards the next one. */
  Behavior<RaftPeer.Command> onRetry(RaftState state, long stateSizeBytes) {
    underWay = false;
    maybeBegin(state, stateSizeBytes);
    return Behaviors.same();
  }

  /** A snapshot from the leader covers everything committed here. If another snapshot is in progress, it is obsolete and will be given up. */
  void onInstalled() {
    bytesSinceSnapshot = 0;
    bytesUnderWay = 0;
    failedSpills = 0;
  }
}
