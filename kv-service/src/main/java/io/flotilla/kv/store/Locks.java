package io.flotilla.kv.store;

import io.flotilla.kv.Change;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.Lifetime;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.StoredLease;
import io.flotilla.kv.StoredLease.Place;
import java.util.Optional;

/** The rules of locks: the first places hold the permits, and the others wait in order. A semaphore is a lock with several permits. */
final class Locks {
  private final Leases leases;
  private final Revisions revisions;

  Locks(Leases leases, Revisions revisions) {
    this.leases = leases;
    this.revisions = revisions;
  }

  KvReply join(KvRequest.Join join, SessionStamp stamp) {
    Optional<StoredLease> known = join.lifetime() instanceof Lifetime.Leased(var id) ? leases.find(id) : Optional.empty();
    if (join.lifetime() instanceof Lifetime.Leased && known.isEmpty()) {
      return new KvReply.NoLease();
    }
    RankedSet<Place> places = leases.placesOf(join.lock());
    if (!places.isEmpty() && places.first().permits() != join.permits()) {
      return new KvReply.Conflict("the lock '%s' is in use with permits = %s, not %s".formatted(join.lock(), places.first().permits(), join.permits()));
    }
    if (known.flatMap(lease -> lease.placeIn(join.lock())).isPresent()) {
      return placeOf(known.get(), join.lock());
    }
    if (!join.queues() && places.size() >= join.permits()) {
      return new KvReply.Taken();
    }
    return enter(join, join.lifetime() instanceof Lifetime.Ttl(var ttl, var owner)
        ? leases.grant(leases.newId(join.lock(), owner, stamp, 0), ttl) : known.orElseThrow());
  }

  private KvReply enter(KvRequest.Join join, StoredLease lease) {
    if (lease.places().size() >= KvLimits.MAX_LEASE_LOCKS) {
      return new KvReply.Conflict("a lease can hold or wait for at most %s locks".formatted(KvLimits.MAX_LEASE_LOCKS));
    }
    RankedSet<Place> places = leases.placesOf(join.lock());
    long ticket = places.isEmpty() ? 0 : places.last().ticket() + 1;
    leases.put(lease.withPlace(new Place(join.lock(), lease.id(), join.permits(), join.value(), ticket, 0)));
    maybeGivePermit(join.lock(), join.permits());
    return placeOf(leases.find(lease.id()).orElseThrow(), join.lock());
  }

  KvReply leave(StoredLease lease, Key lock) {
    return lease.placeIn(lock).<KvReply>map(place -> {
      leases.put(lease.withoutPlaceIn(lock));
      onLeft(place, Change.Reason.REQUESTED);
      return new KvReply.Ended(revisions.latest());
    }).orElseGet(() -> noPlace(lock));
  }

  /** Passes the permit of a removed place on, in the same revision. */
  void onLeft(Place place, Change.Reason reason) {
    if (place.holds()) {
      revisions.add(new Change.Release(place.lock(), place.lease(), place.token(), reason));
      maybeGivePermit(place.lock(), place.permits());
    }
  }

  /** A revision frees at most one permit of a lock, so each holder has its own token. */
  private void maybeGivePermit(Key lock, int permits) {
    leases.placesOf(lock).stream().limit(permits).filter(place -> !place.holds()).findFirst().ifPresent(next -> {
      long token = revisions.next();
      leases.put(leases.find(next.lease()).orElseThrow().withPlace(next.withToken(token)));
      revisions.add(new Change.Acquire(lock, next.lease(), token, next.value()));
    });
  }

  Optional<LeaseId> holderOf(Key lock, long token) {
    return leases.placesOf(lock).stream().takeWhile(Place::holds).filter(holder -> holder.token() == token).findFirst().map(Place::lease);
  }

  KvReply placeOf(StoredLease lease, Key lock) {
    return lease.placeIn(lock).<KvReply>map(place -> place.holds() ? new KvReply.Held(lease.id(), place.token())
        : new KvReply.Queued(lease.id(), leases.placesOf(lock).rankOf(place), revisions.latest())).orElseGet(() -> noPlace(lock));
  }

  private static KvReply noPlace(Key lock) {
    return new KvReply.Conflict("the lease neither holds the lock '%s' nor waits for it".formatted(lock));
  }

  KvReply.LockState stateOf(Key lock) {
    RankedSet<Place> places = leases.placesOf(lock);
    return new KvReply.LockState(lock, places.size(), ScanPage.firstOf(places, Place::sizeBytes));
  }

  KvReply scan(KvRequest.Scan scan, Ranges ranges) {
    ScanPage<KvReply.LockState> page = new ScanPage<>(scan, ranges);
    for (byte[] name : leases.byLock().tailMap(scan.firstKey()).keySet()) {
      KvReply.LockState lock = stateOf(new Key(name));
      if (!page.offer(name, lock, lock.places().stream().mapToLong(Place::sizeBytes).sum())) {
        break;
      }
    }
    return new KvReply.LocksScanned(page.items(), page.cursor());
  }

  long waiting() {
    return leases.byLock().values().stream().mapToLong(places -> Math.max(0, places.size() - places.first().permits())).sum();
  }
}
