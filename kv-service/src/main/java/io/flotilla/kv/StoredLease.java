package io.flotilla.kv;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A lease in the state of a group. A lock has no record of its own: it consists of the places of its leases.
 *
 * @param deadlineMillis the lease expires when the group's time has passed this
 */
public record StoredLease(LeaseId id, Duration ttl, long deadlineMillis, List<Place> places) {
  private static final long OVERHEAD_BYTES = 200;

  /**
   * A lease's place in a lock, as a holder or in the queue.
   *
   * @param ticket orders the places of a lock by their arrival
   * @param token the revision at which it got a permit; 0 while it waits
   */
  public record Place(Key lock, LeaseId lease, int permits, byte[] value, long ticket, long token) {
    public boolean holds() {
      return token > 0;
    }

    public Place withToken(long newToken) {
      return new Place(lock, lease, permits, value, ticket, newToken);
    }

    public long sizeBytes() {
      return OVERHEAD_BYTES + lock.utf8().length + lease.sizeBytes() + value.length;
    }
  }

  public Optional<Place> placeIn(Key lock) {
    return places.stream().filter(place -> place.lock.equals(lock)).findFirst();
  }

  public StoredLease withDeadline(long millis) {
    return new StoredLease(id, ttl, millis, places);
  }

  public StoredLease withPlace(Place place) {
    return new StoredLease(id, ttl, deadlineMillis, Stream.concat(withoutPlaceIn(place.lock).places.stream(), Stream.of(place)).toList());
  }

  public StoredLease withoutPlaceIn(Key lock) {
    return new StoredLease(id, ttl, deadlineMillis, places.stream().filter(place -> !place.lock.equals(lock)).toList());
  }

  /** The approximate size in memory. */
  public long sizeBytes() {
    return OVERHEAD_BYTES + id.sizeBytes() + places.stream().mapToLong(Place::sizeBytes).sum();
  }
}
