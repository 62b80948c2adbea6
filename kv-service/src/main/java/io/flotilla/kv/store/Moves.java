package io.flotilla.kv.store;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.CopyPage;
import io.flotilla.kv.CopyPage.CopiedRecord;
import io.flotilla.kv.CopyProgress;
import io.flotilla.kv.HistoryEntry;
import io.flotilla.kv.MoveCommand;
import io.flotilla.kv.MoveCommand.Advance;
import io.flotilla.kv.MoveCommand.Import;
import io.flotilla.kv.MoveCommand.Step;
import io.flotilla.kv.MoveQuery.ReadPage;
import io.flotilla.kv.MoveState;
import io.flotilla.kv.Ownership;
import io.flotilla.kv.Ownership.Phase;
import io.flotilla.raft.machine.layers.Span;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The moves of keys into and out of this group. The former group records which keys change during the copy, and the new group records how far the
 * copy is. All of this is part of the replicated state, so a move continues after any failure.
 */
final class Moves {

  /** Deleting more records at once would delay other commands. */
  private static final int DELETIONS = 5_000;

  private final Store store;
  private final Sessions sessions;
  private final Votes votes;
  private final Ranges ranges;
  private final NavigableMap<Long, CopyProgress> copies = new TreeMap<>();
  private final NavigableMap<Long, Long> frozenAtMillis = new TreeMap<>();

  Moves(Store store, Sessions sessions, Votes votes) {
    this.votes = votes;
    this.store = store;
    this.sessions = sessions;
    this.ranges = store.ranges;
  }

  /** By the number of the move, how far the copies of this group are. */
  NavigableMap<Long, CopyProgress> copies() {
    return copies;
  }

  /** By the number of the move, the group's time when it stopped serving the range. */
  NavigableMap<Long, Long> frozenAtMillis() {
    return frozenAtMillis;
  }

  MoveState stateOf(KeyRange range) {
    Ownership ownership = ranges.of(range);
    return new MoveState(ownership, Optional.ofNullable(copies.get(ownership.number())));
  }

  MoveState apply(MoveCommand command) {
    switch (command) {
      case Advance advance -> onAdvance(advance);
      case Import imported -> onImport(imported);
    }
    return stateOf(command.range());
  }

  private void onAdvance(Advance advance) {
    KeyRange range = advance.range();
    Ownership before = ranges.of(range);
    Ownership after = before.after(advance.step(), advance.number(), advance.other());
    if (after.equals(before)) {
      return;
    }
    boolean isReady = switch (advance.step()) {
      case ACTIVATE -> copies.getOrDefault(advance.number(), CopyProgress.NOTHING).isComplete();
      case RELEASE, DISCARD -> {
        store.records.deleteSome(range, DELETIONS, store.maxWorkBytes());
        // A group without keys can be removed, so no resolver may still need its votes.
        boolean releasesLastKeys = advance.step() == Step.RELEASE && ranges.served(KeyRange.ALL).isEmpty();
        yield store.records.isEmpty(range) && (!releasesLastKeys || votes.dueMillis().isEmpty());
      }
      case FREEZE -> votes.drain(Spans.of(range), advance.number()); // So votes and locks never move.
      case TAKE_OVER, HAND_OVER -> !store.isClosed(); // The mover then cancels the move.
      case RESUME -> true;
    };
    if (!isReady) {
      return; // The mover repeats the step.
    }
    ranges.set(range, after);
    onStepTaken(advance.step(), advance.number(), Spans.of(range));
    if (after.phase() == Phase.SERVING || after.phase() == Phase.ABSENT) {
      copies.remove(advance.number());
      frozenAtMillis.remove(advance.number());
      store.revisions.forgetChanged(Spans.of(range));
    }
  }

  /** The time of leases stands still while no group serves them, because their holders cannot renew them. */
  private void onStepTaken(Step step, long move, Span span) {
    long nowMillis = store.revisions.timeMillis();
    switch (step) {
      case HAND_OVER -> { }
      case TAKE_OVER -> {
        copies.put(move, CopyProgress.NOTHING);
        store.history.clear(span);
      }
      case FREEZE -> {
        frozenAtMillis.put(move, nowMillis);
        store.leases.reschedule(span, 0);
      }
      case ACTIVATE -> {
        CopyProgress.Moment frozen = copies.get(move).previous();
        store.revisions.raise(frozen.revision()); // The revisions of a key must never fall.
        store.leases.reschedule(span, nowMillis - frozen.timeMillis() + 1); // The groups round their times to milliseconds.
      }
      case RESUME -> store.leases.reschedule(span, nowMillis - frozenAtMillis.getOrDefault(move, nowMillis));
      case RELEASE, DISCARD -> {
        store.leases.within(span).forEach(lease -> store.leases.remove(lease.id()));
        store.history.clear(span);
      }
    }
  }

  private void onImport(Import imported) {
    CopyProgress copy = copies.get(imported.number());
    if (copy == null || copy.pages() != imported.pageNumber() || imported.page().progress().isEmpty()) {
      return;
    }
    imported.page().items().forEach(this::restore);
    store.history.raiseDroppedRevision(Spans.of(imported.range()), imported.page().droppedRevision());
    copies.put(imported.number(), imported.page().progress().get());
  }

  private void restore(CopyPage.Copied item) {
    long nowMillis = store.revisions.timeMillis();
    switch (item) {
      case CopiedRecord(var key, var value, var version, var revision, var createdRevision, var lease) ->
          store.records.restore(key, new Versioned(value, version, revision, createdRevision, lease));
      case CopyPage.CopiedLease(var id, var lease) -> lease.ifPresentOrElse(store.leases::put, () -> store.leases.remove(id));
      case CopyPage.CopiedChange(var entry) -> store.history.add(new HistoryEntry(entry.revision(), nowMillis, entry.change(), entry.transaction()));
      case CopyPage.CopiedReply reply -> sessions.unite(reply, nowMillis);
    }
  }

  /** Reads the next page of a copy, for another group. */
  CopyPage read(ReadPage request) {
    Ownership ownership = ranges.of(request.range());
    boolean isFrozen = ownership.phase() == Phase.FROZEN;
    if (ownership.number() != request.number() || !(isFrozen || ownership.phase() == Phase.HANDING_OVER)) {
      return CopyPage.NONE;
    }
    long timeMillis = frozenAtMillis.getOrDefault(request.number(), store.revisions.timeMillis());
    CopyProgress progress = request.progress().beginPass(new CopyProgress.Moment(store.revisions.latest(), timeMillis, isFrozen));
    return new CopyReader(store, sessions, Spans.of(request.range()), progress).read();
  }
}
