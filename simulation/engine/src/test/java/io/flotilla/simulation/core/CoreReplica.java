package io.flotilla.simulation.core;

import io.flotilla.raft.Effect;
import io.flotilla.raft.Input;
import io.flotilla.raft.LogEntry;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftCore;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Step;
import io.flotilla.simulation.law.Law;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * One run of a replica, from a start to a crash, with everything that is lost in the crash. Like the actors, it passes inputs to
 * {@link RaftCore} and carries out the effects.
 */
final class CoreReplica {
  private static final int CHUNK_BYTES = 20;
  private static final int STORED_ENTRIES_AT_ONCE = 5;

  private record WaitingRead(long readId, long readIndex) {}

  private final PeerId id;
  private final CoreCluster cluster;
  private final Disk disk;
  private final Machine machine = new Machine();
  private final Deque<Disk.Write> writes = new ArrayDeque<>();
  private final Deque<LogEntry> committed = new ArrayDeque<>();
  private final Map<Long, Long> acceptedTerms = new HashMap<>();
  private final List<WaitingRead> reads = new ArrayList<>();
  private final ByteArrayOutputStream spool = new ByteArrayOutputStream();
  private RaftState state;
  private boolean writing;
  private boolean diskHeld;
  private boolean savingSnapshot;
  private boolean running = true;

  CoreReplica(PeerId id, CoreCluster cluster, Disk disk) {
    this.id = id;
    this.cluster = cluster;
    this.disk = disk;
    state = RaftState.restored(id, cluster.settings(), disk.currentTerm(), disk.votedFor(), disk.copyOfLog());
  }

  void start() {
    disk.snapshot().ifPresent(snapshot -> machine.restore(snapshot.content()));
    cluster.laws().forEach(law -> law.started(id, state));
    cluster.laws().forEach(law -> law.applied(id, machine.appliedIndex(), machine.digest()));
    on(new Input.Started());
  }

  RaftState state() {
    return state;
  }

  Machine machine() {
    return machine;
  }

  void on(Input input) {
    Step step = RaftCore.step(state, input, cluster.nowNanos());
    RaftState before = state;
    state = step.next();
    Law.Stepped stepped = new Law.Stepped(id, input, cluster.nowNanos(), before, step,
        new Law.Durable(disk.currentTerm(), disk.votedFor(), disk.log()));
    cluster.laws().forEach(law -> law.stepped(stepped));
    step.effects().forEach(this::carryOut);
  }

  void crash() {
    running = false;
  }

  private void carryOut(Effect effect) {
    switch (effect) {
      case Effect.Persist persist -> write(new Disk.Persist(persist));
      case Effect.Send(var to, var message) -> cluster.send(id, to, message);
      case Effect.SendSnapshotChunk chunk -> sendChunk(chunk);
      case Effect.SendStoredEntries wanted -> sendStored(wanted);
      case Effect.ApplyCommitted(var entries) -> applyLater(entries);
      case Effect.Accepted accepted -> accept(accepted);
      case Effect.ReadReady(var readIds, var readIndex) -> {
        readIds.forEach(readId -> reads.add(new WaitingRead(readId, readIndex)));
        answerReads();
      }
      case Effect.StoreSnapshotChunk(var chunk) -> later(() -> storeChunk(chunk));
      case Effect.InstallSnapshot install -> write(new Disk.SaveSnapshot(new Disk.Snapshot(install.lastIncludedIndex(),
          install.lastIncludedTerm(), install.membership(), spool.toByteArray()), true));
      case Effect.SetTimer _, Effect.CancelTimer _, Effect.MembershipChangeEnded _, Effect.TransferEnded _, Effect.Refused _,
          Effect.ReadRefused _, Effect.RoleChanged _, Effect.LogAlarm _ -> { }
    }
  }

  /** Runs the action after those that already wait, unless the replica has crashed by then. */
  private void later(Runnable action) {
    cluster.later(() -> {
      if (running) {
        action.run();
      }
    });
  }

  // Disk

  private void write(Disk.Write write) {
    writes.add(write);
    beginWriting();
  }

  private void beginWriting() {
    if (!writing && !diskHeld && !writes.isEmpty()) {
      writing = true;
      later(this::completeWrites);
    }
  }

  void holdDisk() {
    diskHeld = true;
  }

  void releaseDisk() {
    diskHeld = false;
    beginWriting();
  }

  /** Makes all waiting writes durable at once, as one disk sync does. Of consecutive log writes, only the last one is reported. */
  private void completeWrites() {
    List<Input> reports = new ArrayList<>();
    while (!writes.isEmpty()) {
      Disk.Write write = writes.remove();
      disk.write(write);
      report(write, reports);
    }
    writing = false;
    reports.forEach(this::on);
  }

  private void report(Disk.Write write, List<Input> reports) {
    switch (write) {
      case Disk.Persist(var asked) -> {
        if (!reports.isEmpty() && reports.getLast() instanceof Input.PersistedUpTo) {
          reports.removeLast();
        }
        reports.add(new Input.PersistedUpTo(asked.writeNumber()));
      }
      case Disk.SaveSnapshot(var snapshot, var installed) when installed -> {
        machine.restore(snapshot.content());
        cluster.laws().forEach(law -> law.applied(id, machine.appliedIndex(), machine.digest()));
        reports.add(new Input.SnapshotInstalled(snapshot.lastIncludedIndex(), snapshot.lastIncludedTerm(), snapshot.membership()));
      }
      case Disk.SaveSnapshot(var snapshot, _) -> {
        savingSnapshot = false;
        reports.add(new Input.SnapshotSaved(snapshot.lastIncludedIndex(), snapshot.lastIncludedIndex()));
      }
    }
  }

  private void sendStored(Effect.SendStoredEntries wanted) {
    long prevLogIndex = wanted.prevLogIndex();
    if (disk.log().covers(prevLogIndex)) {
      List<LogEntry> entries = disk.log().batch(prevLogIndex + 1, STORED_ENTRIES_AT_ONCE, Long.MAX_VALUE);
      cluster.send(id, wanted.to(), new RaftMessage.AppendEntries(wanted.term(), id, prevLogIndex, disk.log().termAt(prevLogIndex),
          entries, wanted.leaderCommit(), wanted.round(), wanted.timeMillis()));
      later(() -> on(new Input.StoredEntriesSent(wanted.to(), wanted.term(), prevLogIndex, prevLogIndex + entries.size())));
    }
  }

  // Snapshots

  private void sendChunk(Effect.SendSnapshotChunk wanted) {
    disk.snapshot().filter(snapshot -> snapshot.lastIncludedIndex() == wanted.lastIncludedIndex()).ifPresent(snapshot -> {
      int start = (int) wanted.offset();
      int end = Math.min(start + CHUNK_BYTES, snapshot.content().length);
      cluster.send(id, wanted.to(),
          new RaftMessage.InstallSnapshot(wanted.term(), id, snapshot.lastIncludedIndex(), snapshot.lastIncludedTerm(),
              snapshot.membership(), start, Arrays.copyOfRange(snapshot.content(), start, end), end == snapshot.content().length,
              wanted.timeMillis()));
    });
  }

  private void storeChunk(RaftMessage.InstallSnapshot chunk) {
    if (chunk.offset() == 0) {
      spool.reset();
    }
    spool.writeBytes(chunk.data());
    on(new Input.SnapshotChunkStored(chunk.lastIncludedIndex(), chunk.offset() + chunk.data().length));
  }

  private void maybeSnapshot() {
    long index = machine.appliedIndex();
    if (!savingSnapshot && index - state.snapshotIndex() >= cluster.snapshotEvery()) {
      savingSnapshot = true;
      write(new Disk.SaveSnapshot(new Disk.Snapshot(index, state.log().termAt(index), state.log().membershipAt(index),
          machine.snapshot()), false));
    }
  }

  // State machine and clients

  private void applyLater(List<LogEntry> entries) {
    committed.addAll(entries);
    later(this::applyCommitted);
  }

  private void applyCommitted() {
    while (!committed.isEmpty()) {
      LogEntry entry = committed.remove();
      if (entry.index() > machine.appliedIndex()) {   // otherwise an installed snapshot contains it
        machine.apply(entry);
        cluster.laws().forEach(law -> law.applied(id, entry.index(), machine.digest()));
        maybeAcknowledge(entry);
      }
    }
    answerReads();
    on(new Input.AppliedUpTo(machine.appliedIndex(), cluster.logCacheBytes(), 0));
    maybeSnapshot();
  }

  private void accept(Effect.Accepted accepted) {
    for (int i = 0; i < accepted.proposals().size(); i++) {
      acceptedTerms.put(accepted.firstIndex() + i, accepted.term());
    }
  }

  private void maybeAcknowledge(LogEntry entry) {
    if (entry instanceof LogEntry.Command command && Objects.equals(acceptedTerms.remove(entry.index()), entry.term())) {
      cluster.laws().forEach(law -> law.acknowledged(command.index(), command.payload()));
    }
  }

  private void answerReads() {
    for (Iterator<WaitingRead> waiting = reads.iterator(); waiting.hasNext();) {
      WaitingRead read = waiting.next();
      if (read.readIndex <= machine.appliedIndex()) {
        waiting.remove();
        cluster.laws().forEach(law -> law.readAnswered(read.readId, read.readIndex, machine.appliedIndex()));
      }
    }
  }
}
