package io.flotilla.kv.store;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.BackupQuery;
import io.flotilla.kv.Key;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.SavedKey;
import io.flotilla.kv.StoredLease;
import io.flotilla.raft.machine.layers.MergedScan;
import io.flotilla.raft.machine.layers.RecordsView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The keys and leases of a group at the cut of a backup. Later writes do not change it. */
final class CutView {
  private static final int PAGE_BYTES = 256 * 1024;

  private final RecordsView<Versioned> records;
  private final Map<LeaseId, StoredLease> leases;
  private final long timeMillis;

  CutView(Store store) {
    records = store.records.store().view();
    leases = new TreeMap<>(store.leases.byId());
    timeMillis = store.revisions.timeMillis();
  }

  /** The memory of the record if this view has that very object, and otherwise 0. The record may be null. */
  long sizeIfKept(byte[] key, Versioned record) {
    @SuppressWarnings("ReferenceEquality")
    boolean isKept = record != null && records.newestEntry(key) == record;
    return isKept ? TreeStore.sizeOf(key, record) : 0;
  }

  BackupQuery.Keys read(KeyRange range, Key from) {
    PageReader page = new PageReader();
    records.scan(Spans.covering(range).from(from.utf8()), MergedScan.Direction.UP, page::offer);
    return new BackupQuery.Keys(page.keys, page.next);
  }

  long treeBytes() {
    return records.treeBytes();
  }

  void close() {
    records.close();
  }

  private SavedKey saved(byte[] key, Versioned record) {
    Optional<SavedKey.Lease> lease = record.lease().map(leases::get).map(stored -> new SavedKey.Lease(stored.id().number(),
        stored.id().owner(), stored.ttl(), timeLeftOf(stored)));
    return new SavedKey(new Key(key), record.value(), record.version(), record.revision(), record.createdRevision(), lease);
  }

  /** A move may have added a millisecond to the deadline. */
  private Duration timeLeftOf(StoredLease lease) {
    return Duration.ofMillis(Math.clamp(lease.deadlineMillis() - timeMillis, 0, lease.ttl().toMillis()));
  }

  private final class PageReader {
    private final List<SavedKey> keys = new ArrayList<>();
    private long bytes;
    private Optional<Key> next = Optional.empty();

    /** A single large record gets a page of its own. */
    boolean offer(byte[] key, Versioned record) {
      bytes += TreeStore.sizeOf(key, record);
      if (bytes > PAGE_BYTES && !keys.isEmpty()) {
        next = Optional.of(new Key(key));
        return false;
      }
      return keys.add(saved(key, record));
    }
  }
}
