package io.flotilla.http.store;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.flotilla.http.Durations;
import io.flotilla.kv.Change;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.StoredLease;
import io.flotilla.kv.watch.WatchEvent;
import io.flotilla.kv.watch.WatchReply;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;

/** The JSON of leases, locks and events. */
final class CoordinationJson {
  record Granted(LeaseId lease, String ttl) {}

  record Held(long token, LeaseId lease) {}

  record Queued(int ahead, LeaseId lease) {}

  record Lease(LeaseId lease, String ttl, String left, int keyCount, List<Key> keys, List<Key> locks) {}

  record Lock(Key name, Optional<Integer> permits, List<Holder> holders, int waiting, List<Waiter> queue) {}

  record Holder(long token, LeaseId lease, byte[] value) {}

  record Waiter(LeaseId lease, byte[] value) {}

  record Locks(List<Lock> items, Optional<String> cursor) {}

  /** In a stream, the id is not a part of the JSON. */
  record Event(long revision, List<Object> changes, @JsonInclude(JsonInclude.Include.NON_EMPTY) String transaction,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) String id) {}

  record Events(List<Event> events, String next) {}

  record Put(String op, Key key, byte[] value, long version) {}

  record Delete(String op, Key key, String reason) {}

  record Acquire(String op, Key lock, long token, LeaseId lease, byte[] value) {}

  record Release(String op, Key lock, long token, LeaseId lease, String reason) {}

  private CoordinationJson() {}

  static Lease of(KvReply.LeaseState lease) {
    return new Lease(lease.lease(), Durations.format(lease.ttl()), Durations.format(lease.left()), lease.keyCount(), lease.keys(), lease.locks());
  }

  static Lock of(KvReply.LockState lock) {
    Optional<Integer> permits = lock.places().stream().findFirst().map(StoredLease.Place::permits);
    return new Lock(lock.name(), permits,
        lock.places().stream().filter(StoredLease.Place::holds).map(place -> new Holder(place.token(), place.lease(), place.value())).toList(),
        Math.max(0, lock.count() - permits.orElse(0)),
        lock.places().stream().filter(place -> !place.holds()).map(place -> new Waiter(place.lease(), place.value())).toList());
  }

  static Events of(WatchReply.Page page) {
    return new Events(page.events().stream().map(event -> of(event, event.id().text())).toList(), page.next().text());
  }

  static Event of(WatchEvent event) {
    return of(event, "");
  }

  private static Event of(WatchEvent event, String id) {
    return new Event(event.revision(), changesOf(event), event.transaction().map(UUID::toString).orElse(""), id);
  }

  private static List<Object> changesOf(WatchEvent event) {
    return event.changes().stream().<Object>map(change -> switch (change) {
      case Change.Put(var key, var value, var version) -> new Put("put", key, value, version);
      case Change.Delete(var key, var reason) -> new Delete("delete", key, reason.name().toLowerCase(Locale.ROOT));
      case Change.Acquire(var lock, var lease, var token, var value) -> new Acquire("acquire", lock, token, lease, value);
      case Change.Release(var lock, var lease, var token, var reason) -> new Release("release", lock, token, lease, reason.name().toLowerCase(Locale.ROOT));
    }).toList();
  }
}
