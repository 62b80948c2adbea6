package io.flotilla.kv.store;

import io.flotilla.kv.Key;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.StoredLease;
import io.flotilla.kv.StoredLease.Place;
import io.flotilla.raft.machine.layers.Span;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The leases of a group, with indexes by deadline and by lock. Snapshots and moves carry only the leases, and {@link #put} rebuilds the indexes. */
final class Leases {
  /** Odd numbers with mixed bits, which spread the numbers of leases. */
  private static final long SESSION_FACTOR = 0x9E3779B97F4A7C15L;
  private static final long SEQUENCE_FACTOR = 0xBF58476D1CE4E5B9L;
  /** While a range is being copied, two places may have the same ticket. */
  private static final Comparator<Place> ARRIVAL = Comparator.comparingLong(Place::ticket).thenComparing(Place::lease);

  private final Ranges ranges;
  private final Revisions revisions;
  private final NavigableMap<LeaseId, StoredLease> byId = new TreeMap<>();
  /** Only the leases that this group serves. The others cannot be renewed here, so they must not expire. */
  private final NavigableSet<StoredLease> byDeadline = new TreeSet<>(Leases::compareDeadlines);
  private final NavigableMap<byte[], RankedSet<Place>> byLock = new TreeMap<>(Arrays::compareUnsigned);
  private long sizeBytes;

  Leases(Ranges ranges, Revisions revisions) {
    this.ranges = ranges;
    this.revisions = revisions;
  }

  private static int compareDeadlines(StoredLease one, StoredLease other) {
    int order = Long.compare(one.deadlineMillis(), other.deadlineMillis());
    return order != 0 ? order : one.id().compareTo(other.id());
  }

  /** The id of the lease that an operation of a write creates. Each write has its own stamp, so ids do not repeat, even after a move. */
  LeaseId newId(Key key, String owner, SessionStamp stamp, int operation) {
    long session = (stamp.sessionId().getMostSignificantBits() * SESSION_FACTOR + stamp.sessionId().getLeastSignificantBits()) * SESSION_FACTOR;
    // The time makes a difference if a client uses a stamp again after its session has expired.
    long write = ((session + stamp.sequence()) * SEQUENCE_FACTOR + revisions.timeMillis()) * SEQUENCE_FACTOR;
    return new LeaseId(key.unit(), write + operation, owner);
  }

  StoredLease grant(LeaseId id, Duration ttl) {
    return renew(new StoredLease(id, ttl, 0, List.of()));
  }

  StoredLease renew(StoredLease lease) {
    StoredLease renewed = lease.withDeadline(revisions.timeMillis() + lease.ttl().toMillis());
    put(renewed);
    return renewed;
  }

  Optional<StoredLease> find(LeaseId id) {
    return Optional.ofNullable(byId.get(id));
  }

  void put(StoredLease lease) {
    onRemoved(lease.id(), byId.put(lease.id(), lease));
    sizeBytes += lease.sizeBytes();
    if (ranges.of(lease.id().unit().utf8()).isServed()) {
      byDeadline.add(lease);
    }
    lease.places().forEach(place -> byLock.computeIfAbsent(place.lock().utf8(), _ -> new RankedSet<>(ARRIVAL)).put(place));
  }

  void remove(LeaseId id) {
    onRemoved(id, byId.remove(id));
  }

  private void onRemoved(LeaseId id, StoredLease former) {
    revisions.onLeaseChanged(id);
    if (former != null) {
      sizeBytes -= former.sizeBytes();
      byDeadline.remove(former);
      former.places().forEach(this::dequeue);
    }
  }

  private void dequeue(Place place) {
    byLock.computeIfPresent(place.lock().utf8(), (_, queue) -> {
      queue.delete(place);
      return queue.isEmpty() ? null : queue;
    });
  }

  Optional<StoredLease> nextToExpire(Predicate<StoredLease> mayEnd) {
    for (StoredLease lease : byDeadline) {
      if (mayEnd.test(lease)) {
        return Optional.of(lease);
      }
    }
    return Optional.empty();
  }

  /** Updates which leases can expire, after the group has begun or stopped serving the span. Also delays their deadlines by {@code millis}. */
  void reschedule(Span span, long millis) {
    within(span).forEach(lease -> put(lease.withDeadline(lease.deadlineMillis() + millis)));
  }

  List<StoredLease> within(Span span) {
    return byId.tailMap(firstId(span)).values().stream().takeWhile(lease -> span.contains(lease.id().unit().utf8())).toList();
  }

  static LeaseId firstId(Span span) {
    return new LeaseId(Key.atLeast(span.start()), Long.MIN_VALUE, "");
  }

  /** Do not change the map. */
  NavigableMap<LeaseId, StoredLease> byId() {
    return byId;
  }

  /** The places of each lock in the order of their arrival, so the holders come first. Do not change the map. */
  NavigableMap<byte[], RankedSet<Place>> byLock() {
    return byLock;
  }

  /** Do not change the set. */
  RankedSet<Place> placesOf(Key lock) {
    return Objects.requireNonNullElseGet(byLock.get(lock.utf8()), () -> new RankedSet<>(ARRIVAL));
  }

  long sizeBytes() {
    return sizeBytes;
  }
}
