package io.flotilla.kv.store;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.Change;
import io.flotilla.kv.DividedBatch;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.Lifetime;
import io.flotilla.kv.Ownership;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.StoreStatistics;
import io.flotilla.kv.StoredLease;
import io.flotilla.kv.WriteCommand;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Function;

/** The keys, leases, locks and history of a group. Passes each request to the part that executes it. */
final class Store {
  /** Ending more leases and keys at once would delay other commands. */
  private static final int MAX_EXPIRED = 5_000;

  final Ranges ranges;
  final History history = new History();
  final Revisions revisions;
  final Records records;
  final Leases leases;
  private final Locks locks;
  /** Only a statistic, and not a part of the replicated state. */
  private long expiredLeases;

  Store(TreeStore empty, Ownership initial) {
    ranges = new Ranges(initial);
    revisions = new Revisions(ranges, history);
    records = new Records(empty, revisions);
    leases = new Leases(ranges, revisions);
    locks = new Locks(leases, revisions);
  }

  /** Applies a write whose first key this group serves. */
  KvReply apply(WriteCommand command) {
    KvReply reply = refusalIfDivided(command.write()).orElseGet(() -> execute(command.write(), command.stamp(), command.bounds().maxValueBytes()));
    revisions.commit();
    history.trim(command.bounds().maxHistoryBytes(), revisions.latest());
    return reply;
  }

  private Optional<KvReply> refusalIfDivided(KvRequest.Write write) {
    List<Key> keys = write.keys();
    for (Key key : keys) {
      if (!ranges.of(key.utf8()).isServed()) {
        return Optional.of(new KvReply.Invalid("all keys of a batch must be in one shard, but '%s' is not in the shard of '%s'"
            .formatted(key, keys.getFirst())));
      }
    }
    return write instanceof KvRequest.Batch batch
        ? batch.checkedRanges().stream().filter(range -> !ranges.served(range).contains(range)).findFirst().map(DividedBatch::refusalOf)
        : Optional.empty();
  }

  private KvReply execute(KvRequest.Write write, SessionStamp stamp, long maxValueBytes) {
    return switch (write) {
      case KvRequest.KeyWrite single -> newRun(maxValueBytes, Optional.of(stamp)).execute(single);
      case KvRequest.Batch batch -> newRun(maxValueBytes, Optional.of(stamp)).execute(batch);
      case KvRequest.Grant(var key, Lifetime.Ttl(var ttl)) -> new KvReply.Granted(leases.grant(leases.newId(key, stamp, 0), ttl).id(), ttl);
      case KvRequest.KeepAlive(var ids) -> new KvReply.Renewed(ids.stream().map(id -> leases.find(id).map(leases::renew).map(StoredLease::ttl)).toList());
      case KvRequest.Revoke(var id) -> withLease(id, lease -> end(lease, Change.Reason.REVOKED));
      case KvRequest.InspectLease(var id) -> withLease(id, this::stateOf);
      case KvRequest.Join join -> locks.join(join, stamp);
      case KvRequest.Leave(var lock, var id) -> withLease(id, lease -> locks.leave(lease, lock));
    };
  }

  /** Answers a read whose first key this group serves. */
  KvReply read(KvRequest.Read read) {
    return switch (read) {
      case KvRequest.Get get -> records.get(get);
      case KvRequest.Scan scan -> ScanPage.refusalOf(scan).orElseGet(() -> records.scan(scan, ranges));
      case KvRequest.ReadingBatch(var batch, var maxBytes) -> refusalIfDivided(batch).orElseGet(() -> newRun(maxBytes, Optional.empty()).execute(batch));
      case KvRequest.GetPlace(var lock, var id) -> withLease(id, lease -> locks.placeOf(lease, lock));
      case KvRequest.GetLock(var lock) -> locks.stateOf(lock);
      case KvRequest.ScanLocks(var scan) -> ScanPage.refusalOf(scan).orElseGet(() -> locks.scan(scan, ranges));
      case KvRequest.GetRevision(var range, var after) -> {
        KeyRange first = ranges.served(range).getFirst();
        yield after.<KvReply>flatMap(id -> history.refusalOf(id.within(List.of(first)), revisions.latest()))
            .orElseGet(() -> new KvReply.AtRevision(first, revisions.latest()));
      }
    };
  }

  private BatchRun newRun(long maxValueBytes, Optional<SessionStamp> stamp) {
    return new BatchRun(records, leases, locks, maxValueBytes, stamp);
  }

  private KvReply withLease(LeaseId id, Function<StoredLease, KvReply> use) {
    return leases.find(id).map(use).orElseGet(KvReply.NoLease::new);
  }

  private KvReply stateOf(StoredLease lease) {
    SortedSet<Key> keys = records.store().keysOf(lease.id());
    return new KvReply.LeaseState(lease.id(), lease.ttl(), Duration.ofMillis(Math.max(0, lease.deadlineMillis() - revisions.timeMillis())),
        keys.size(), ScanPage.firstOf(keys, key -> key.utf8().length), lease.places().stream().map(StoredLease.Place::lock).toList());
  }

  /** Ends leases whose deadline has passed. Each gets its own revision. Otherwise two holders of a semaphore could get the same token. */
  KvReply expireLeases() {
    int work = 0;
    while (work < MAX_EXPIRED && leases.nextToExpire().filter(lease -> lease.deadlineMillis() < revisions.timeMillis()).isPresent()) {
      StoredLease lease = leases.nextToExpire().orElseThrow();
      work += 1 + records.store().keysOf(lease.id()).size();
      end(lease, Change.Reason.EXPIRED);
      revisions.commit();
      expiredLeases++;
    }
    return new KvReply.Ended(revisions.latest());
  }

  private KvReply end(StoredLease lease, Change.Reason reason) {
    records.deleteKeysOf(lease.id(), reason);
    leases.remove(lease.id());
    lease.places().forEach(place -> locks.onLeft(place, reason));
    return new KvReply.Ended(revisions.latest());
  }

  StoreStatistics statistics() {
    long nowMillis = revisions.timeMillis();
    return new StoreStatistics(leases.byId().size(), expiredLeases, locks.waiting(), history.sizeBytes(),
        nowMillis - history.oldestMillis().orElse(nowMillis));
  }

  long sizeBytes() {
    return records.store().sizeBytes() + leases.sizeBytes() + history.sizeBytes() + revisions.sizeBytes();
  }
}
