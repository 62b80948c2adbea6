package io.flotilla.etcd.store;

import io.flotilla.raft.machine.layers.BytesForm;
import io.flotilla.raft.machine.layers.LayeredRecords;
import java.util.ArrayList;
import java.util.List;

/** The keys with their history, and the leases. Changes belong to the next revision, until {@link #endRevision}. */
final class KeySpace {
  /** The cache's blocks shrink with the pages, so that a simulation with a few keys has several. */
  private static final int BLOCKS_PER_PAGE = 16;

  final LayeredRecords<byte[]> rows = new LayeredRecords<>(new BytesForm());
  final NewestVersions newest;
  final Versions versions;
  final ChangeReader log = new ChangeReader(rows);
  final Leases leases = new Leases(rows);

  /** An empty store is at revision 1. */
  private Position end = Position.after(1);
  private Usage usage = Usage.NONE;
  private Compaction compaction = Compaction.NONE;
  private FloorSweep floorSweep = FloorSweep.NONE;
  private long timeMillis;

  KeySpace(PageLimits limits) {
    newest = new NewestVersions(Math.min(NewestVersions.USUAL_BLOCK_BYTES, limits.pageBytes() / BLOCKS_PER_PAGE));
    versions = new Versions(rows, newest);
  }

  long revision() {
    return end.revision() - 1;
  }

  /** The position of the next change. */
  Position end() {
    return end;
  }

  Usage usage() {
    return usage;
  }

  Compaction compaction() {
    return compaction;
  }

  void use(Compaction next) {
    compaction = next;
  }

  void use(FloorSweep next) {
    floorSweep = next;
  }

  FloorSweep floorSweep() {
    return floorSweep;
  }

  /** Whether the sweep has removed nothing that a read at this position needs. */
  boolean isReadable(Position at) {
    return !at.isBefore(compaction.swept()) && !at.isBefore(floorSweep.readableFrom());
  }

  /** The group's time at the latest command. */
  long timeMillis() {
    return timeMillis;
  }

  void setTime(long millis) {
    timeMillis = millis;
  }

  void restore(long revision, Usage stored) {
    end = Position.after(revision);
    usage = stored;
  }

  // Keys

  Entry find(byte[] key) {
    return versions.find(key, end);
  }

  /** {@code previous} is what {@link #find} returns for the key. The lease must exist, unless it is 0. */
  void put(Entry previous, byte[] value, long lease) {
    long createRevision = previous.exists() ? previous.version().createRevision() : end.revision();
    append(previous, new Version(createRevision, previous.version().number() + 1, lease, value.length), value);
  }

  void delete(Entry previous) {
    append(previous, Version.DELETED, Entry.NO_VALUE);
  }

  private void append(Entry previous, Version version, byte[] value) {
    Entry entry = new Entry(previous.key(), end, version, value);
    versions.append(entry, previous);
    leases.move(entry.key(), previous.version().lease(), version.lease());
    usage = usage.with(entry, previous);
    end = end.plus(1);
  }

  /** A request that has changed nothing takes no revision. */
  void endRevision() {
    if (end.number() > 0) {
      end = Position.after(end.revision());
    }
  }

  /** Deletes the lease and all its keys, in one revision. */
  void endLease(long id) {
    leases.keysOf(id).forEach(key -> delete(find(key)));
    leases.remove(id);
    endRevision();
  }

  // The history

  /** Sweeps up to this many changes that are due. Returns the bytes that it has freed. */
  long sweep(int maxChanges) {
    if (!compaction.isSweepDue()) {
      return 0;
    }
    List<Change> changes = new ArrayList<>();
    Position next = log.visit(compaction.swept(), Position.startOf(compaction.sweepLimit()),
        change -> changes.size() < maxChanges && changes.add(change));
    long freedBytes = 0;
    for (Change change : changes) {
      freedBytes += versions.sweep(change, floorSweep.hasUnlistedAt(change.entry().position()));
    }
    usage = usage.without(freedBytes);
    compaction = compaction.withSwept(next);
    return freedBytes;
  }

  boolean isFloorSweepDue() {
    return floorSweep.next().revision() <= compaction.sweepBelow() && compaction.hasReachedFloor();
  }

  /** Continues the {@link FloorSweep}, which must be due, with up to this many changes. Returns the bytes that it has freed. */
  long sweepFloor(int maxChanges, int level) {
    Position first = compaction.swept();
    Position afterFloor = Position.after(first.revision());
    boolean hasBegun = first.isBefore(floorSweep.next());
    if (!hasBegun && maybeKeepPrevious(first, afterFloor, level)) {
      return 0;
    }
    List<Change> changes = new ArrayList<>();
    Position next = log.visit(hasBegun ? floorSweep.next() : first, afterFloor,
        change -> changes.size() < maxChanges && changes.add(change));
    long freedBytes = changes.stream().mapToLong(versions::dropPrevious).sum();
    usage = usage.without(freedBytes);
    floorSweep = new FloorSweep(next, afterFloor);
    return freedBytes;
  }

  /**
   * Ends the {@link FloorSweep} at once if the floor has replaced little. That data must not count for a quota. Otherwise a user with a
   * small one could delete all keys, and still be unable to write.
   */
  private boolean maybeKeepPrevious(Position from, Position to, int level) {
    List<Change> changes = new ArrayList<>();
    Position next = log.visit(from, to, change -> changes.size() < FloorSweep.MAX_KEPT_CHANGES && changes.add(change));
    List<Entry> replaced = changes.stream().flatMap(change -> change.previous().stream()).toList();
    boolean isLittle = next.equals(to) && replaced.stream().mapToLong(Entry::dataBytes).sum() <= FloorSweep.MAX_KEPT_BYTES;
    boolean isMetered = replaced.stream().anyMatch(versions::isMetered);
    if (!isLittle || (isMetered && level < FloorSweep.LEVEL_THAT_UNLISTS)) {
      return false;
    }
    if (isMetered) {
      changes.forEach(versions::unlistPrevious);
    }
    floorSweep = new FloorSweep(to, isMetered ? to : floorSweep.readableFrom());
    return true;
  }

  /** Skips the revisions up to this one, and compacts the history at once. */
  void raiseTo(long revision) {
    if (revision > revision()) {
      end = Position.after(revision);
      compaction = compaction.raisedTo(revision, timeMillis, 0);
    }
  }

  // Imports

  /** Drops all keys, their history and all leases. */
  void clear() {
    rows.clear(Rows.ALL);
    newest.shrinkTo(0);
    versions.meters.onUnknownChange(Rows.ALL);
    leases.all().forEach(lease -> leases.remove(lease.id()));
    usage = Usage.NONE;
  }

  /** Adds a key that the store does not have, without a change in the log. */
  void load(Entry entry) {
    versions.store(entry);
    leases.move(entry.key(), 0, entry.version().lease());
    usage = usage.with(entry, Entry.absent(entry.key()));
  }

  /** Continues at a higher revision. All reads and watchers below it are compacted. */
  void jumpTo(long revision) {
    end = Position.after(revision);
    compaction = Compaction.at(revision);
  }
}
