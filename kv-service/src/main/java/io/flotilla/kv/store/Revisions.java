package io.flotilla.kv.store;

import io.flotilla.kv.Change;
import io.flotilla.kv.HistoryEntry;
import io.flotilla.kv.Key;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.Ownership;
import io.flotilla.raft.machine.layers.Span;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The group's revision and time. All changes between two calls of {@link #commit} share one revision. Otherwise a watcher could see half a batch.
 * This class also notes what changes while another group copies it.
 */
final class Revisions {
  private static final long CHANGED_BYTES = 100;

  private final Ranges ranges;
  private final History history;
  private final NavigableMap<Key, Long> changedKeys = new TreeMap<>();
  private final NavigableMap<LeaseId, Long> changedLeases = new TreeMap<>();
  private long revision;
  private long timeMillis;
  private boolean hasChanges;
  private Optional<UUID> transaction = Optional.empty();

  Revisions(Ranges ranges, History history) {
    this.ranges = ranges;
    this.history = history;
  }

  /** The revision of the latest change. */
  long latest() {
    return hasChanges ? next() : revision;
  }

  /** The revision that a change gets now. */
  long next() {
    return revision + 1;
  }

  void add(Change change) {
    history.add(new HistoryEntry(next(), timeMillis, change, transaction));
    useNext();
    if (isHandedOver(change.key())) {
      changedKeys.put(change.key(), next());
    }
  }

  void useNext() {
    hasChanges = true;
  }

  /** The changes until the next {@link #commit} belong to this transaction. */
  void begin(UUID id) {
    transaction = Optional.of(id);
  }

  void commit() {
    transaction = Optional.empty();
    revision = latest();
    hasChanges = false;
  }

  /** Continues with revisions above this one. */
  void raise(long other) {
    revision = Math.max(revision, other);
  }

  /** The group's time at the latest command. */
  long timeMillis() {
    return timeMillis;
  }

  void setTime(long millis) {
    timeMillis = millis;
  }

  /** A change of a lease has no revision of its own. It counts as a part of the next one, so that the next pass of a copy includes it. */
  void onLeaseChanged(LeaseId lease) {
    if (isHandedOver(lease.unit())) {
      changedLeases.put(lease, next());
    }
  }

  private boolean isHandedOver(Key key) {
    return ranges.of(key.utf8()).phase() == Ownership.Phase.HANDING_OVER;
  }

  /** The keys that changed while the group hands them over, with the revision of the latest change. */
  NavigableMap<Key, Long> changedKeys() {
    return changedKeys;
  }

  /** The same for leases. */
  NavigableMap<LeaseId, Long> changedLeases() {
    return changedLeases;
  }

  void forgetChanged(Span span) {
    changedKeys.keySet().removeIf(key -> span.contains(key.utf8()));
    changedLeases.keySet().removeIf(lease -> span.contains(lease.unit().utf8()));
  }

  long sizeBytes() {
    return CHANGED_BYTES * (changedKeys.size() + changedLeases.size());
  }
}
