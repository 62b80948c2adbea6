package io.flotilla.etcd.store;

import io.flotilla.raft.machine.CopyOnWriteTree;
import io.flotilla.raft.machine.layers.LayeredRecords;
import io.flotilla.raft.machine.layers.MergedScan;
import io.flotilla.raft.machine.layers.RecordsView;
import io.flotilla.raft.machine.layers.Span;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/** The leases, which are in the heap, and their keys, which are rows. */
final class Leases {
  /** A lease, its id, and its entries in both trees. */
  private static final int LEASE_BYTES = 136;
  private static final byte[] NOTHING = {};

  private final LayeredRecords<byte[]> rows;
  private final CopyOnWriteTree<Lease> byId = new CopyOnWriteTree<>();
  private final NavigableSet<Lease> byDeadline =
      new TreeSet<>(Comparator.comparingLong(Lease::deadlineMillis).thenComparingLong(Lease::id));

  Leases(LayeredRecords<byte[]> rows) {
    this.rows = rows;
  }

  private static byte[] keyOf(long id) {
    return ByteBuffer.allocate(Long.BYTES).putLong(id).array();
  }

  Optional<Lease> find(long id) {
    return Optional.ofNullable(byId.get(keyOf(id)));
  }

  void put(Lease lease) {
    Optional.ofNullable(byId.put(keyOf(lease.id()), lease)).ifPresent(byDeadline::remove);
    byDeadline.add(lease);
  }

  void remove(long id) {
    byDeadline.remove(byId.remove(keyOf(id)));
  }

  Optional<Lease> nextToEnd() {
    return byDeadline.isEmpty() ? Optional.empty() : Optional.of(byDeadline.first());
  }

  List<Lease> all() {
    return List.copyOf(byDeadline);
  }

  /** Up to {@code limit} leases with higher ids, which are compared as unsigned numbers. */
  List<Lease> after(long id, int limit) {
    List<Lease> found = new ArrayList<>();
    byId.scan(KeySpan.successorOf(keyOf(id)), (_, lease) -> found.size() < limit && found.add(lease));
    return found;
  }

  /** Moves a key from one lease to another. 0 stands for none. */
  void move(byte[] key, long from, long to) {
    if (from != to && from != 0) {
      rows.remove(Rows.leased(from, key));
      put(find(from).orElseThrow().counting(key, -1));
    }
    if (from != to && to != 0) {
      rows.put(Rows.leased(to, key), NOTHING);
      put(find(to).orElseThrow().counting(key, 1));
    }
  }

  /** The lease's keys from this one on, in their order. The list ends once it has {@code maxBytes}. */
  List<byte[]> keysOf(long id, byte[] from, long maxBytes) {
    if (find(id).filter(lease -> lease.keys() > 0).isEmpty()) {
      return List.of();
    }
    List<byte[]> keys = new ArrayList<>();
    Span span = Rows.leasedFrom(id, from);
    try (RecordsView<byte[]> view = rows.read(span)) {
      MergedScan<byte[]> scan = view.open(span, MergedScan.Direction.UP);
      for (long bytes = 0; scan.key() != null && bytes < maxBytes; scan.next()) {
        keys.add(Rows.keyInLeased(scan.key()));
        bytes += scan.key().length;
      }
    }
    return List.copyOf(keys);
  }

  List<byte[]> keysOf(long id) {
    return keysOf(id, NOTHING, Long.MAX_VALUE);
  }

  /** Skips from span to span, so the work does not grow with the number of the lease's keys. */
  boolean hasKeyOutside(long id, List<KeySpan> spans) {
    List<byte[]> next = keysOf(id, NOTHING, 1);
    while (!next.isEmpty()) {
      byte[] key = next.getFirst();
      Optional<KeySpan> around = spans.stream().filter(span -> span.contains(key)).findFirst();
      if (around.isEmpty()) {
        return true;
      }
      next = around.get().hasEnd() ? keysOf(id, around.get().end(), 1) : List.of();
    }
    return false;
  }

  long count() {
    return byId.count();
  }

  long sizeBytes() {
    return count() * LEASE_BYTES;
  }

  CopyOnWriteTree.View<Lease> view() {
    return byId.view();
  }
}
