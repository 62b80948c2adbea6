package io.flotilla.kv.store;

import io.flotilla.codec.RecordCodec;
import io.flotilla.kv.CopyProgress;
import io.flotilla.kv.Key;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.Ownership;
import java.util.List;
import java.util.SortedMap;

/** What a snapshot contains about ranges and their moves. */
record MovesSnapshot(List<Range> ranges, SortedMap<Long, CopyProgress> copies, SortedMap<Long, Long> frozenAtMillis, SortedMap<Key, Long> changedKeys,
    SortedMap<LeaseId, Long> changedLeases) {
  static final RecordCodec<MovesSnapshot> CODEC = RecordCodec.of(MovesSnapshot.class);

  record Range(byte[] start, Ownership ownership) {}

  static MovesSnapshot of(Store store, Moves moves) {
    return new MovesSnapshot(store.ranges.byStart().entrySet().stream().map(range -> new Range(range.getKey(), range.getValue())).toList(),
        moves.copies(), moves.frozenAtMillis(), store.revisions.changedKeys(), store.revisions.changedLeases());
  }

  /** The store must have its leases already. */
  void restore(Store store, Moves moves) {
    ranges.forEach(range -> store.ranges.byStart().put(range.start(), range.ownership()));
    store.leases.reschedule(Spans.ALL, 0);
    store.revisions.forgetChanged(Spans.ALL); // Restoring the leases is no change of them.
    store.revisions.changedKeys().putAll(changedKeys);
    store.revisions.changedLeases().putAll(changedLeases);
    moves.copies().putAll(copies);
    moves.frozenAtMillis().putAll(frozenAtMillis);
  }
}
