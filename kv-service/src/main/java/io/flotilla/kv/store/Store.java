package io.flotilla.kv.store;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.codec.Level;
import io.flotilla.kv.BackupState;
import io.flotilla.kv.Change;
import io.flotilla.kv.Claim;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvAnswer;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvResult;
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
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** The keys, leases, locks and history of a group. Passes each request to the part that executes it. */
final class Store {
  /** Ending more leases and keys at once would delay other commands. */
  private static final int MAX_EXPIRED = 5_000;
  /** See {@link #maxWorkBytes}. */
  private static final long MAX_WORK_BYTES = 16 << 20;
  /** See {@link #limitsCopies}. */
  private static final int LEVEL_OF_LIMITED_COPIES = 8;

  final Ranges ranges;
  final History history = new History();
  final Revisions revisions;
  final Records records;
  final Leases leases;
  final CacheHolds cacheHolds;
  final KeyLocks keyLocks;
  private final Locks locks;
  private final Sessions sessions;
  private final IntSupplier level;
  /** Only a statistic, and not a part of the replicated state. */
  private long expiredLeases;
  private Optional<BackupState.Restore> restore = Optional.empty();

  Store(TreeStore empty, Ownership initial, Sessions sessions, IntSupplier level) {
    this.sessions = sessions;
    this.level = level;
    ranges = new Ranges(initial);
    revisions = new Revisions(ranges, history);
    records = new Records(empty, revisions);
    leases = new Leases(ranges, revisions);
    locks = new Locks(leases, revisions);
    cacheHolds = new CacheHolds(revisions, ranges);
    keyLocks = new KeyLocks(revisions, cacheHolds, level);
  }

  /** Applies a write whose first key this group serves. */
  KvResult apply(WriteCommand command, Optional<Claim> claim) {
    KvResult result = ifFree(command.write(), claim, () -> execute(command));
    commit(command.bounds());
    return result;
  }

  /** Applies this group's part of a transaction. */
  void apply(Branch branch, UUID transaction, WriteCommand.Bounds bounds) {
    revisions.begin(transaction);
    branch.newLeases().forEach(leases::grant);
    branch.records().forEach(records::redo);
    records.publish(Change.Reason.REQUESTED);
    commit(bounds);
  }

  private void commit(WriteCommand.Bounds bounds) {
    revisions.commit();
    history.trim(bounds.maxHistoryBytes(), revisions.latest());
  }

  /** The latest restore. */
  Optional<BackupState.Restore> restore() {
    return restore;
  }

  void setRestore(BackupState.Restore next) {
    restore = Optional.of(next);
  }

  /** A group that is closed for a restore has only a part of its keys. */
  boolean isClosed() {
    return restore.isPresent() && restore.get().phase() == BackupState.Phase.CLOSED;
  }

  void raiseRevision(long revision) {
    if (revision > revisions.latest()) {
      revisions.raise(revision);
      history.raiseDroppedRevision(Spans.ALL, revision);
    }
  }

  /** Answers a read whose first key this group serves. Only a read in the log may have a claim. */
  KvResult read(KvRequest.Read read, Optional<Claim> claim) {
    return ifFree(read, claim, () -> answer(read));
  }

  /** Executes a request if the group serves all its keys, and no transaction is in its way. */
  private KvResult ifFree(KvRequest request, Optional<Claim> claim, Supplier<KvAnswer> execute) {
    if (isClosed()) {
      return new KvResult.TryLater();
    }
    if ((request instanceof KvRequest.ReadingBatch reading ? reading.batch() : request) instanceof KvRequest.Write write && !serves(write)) {
      return write instanceof KvRequest.Batch ? new KvResult.TryLater() : new KvReply.Invalid("the leases of a request must be in one group");
    }
    if (claim.isEmpty()) {
      return keyLocks.allows(request) ? execute.get() : new KvResult.Busy();
    }
    Footprint footprint = Footprint.of(request);
    return keyLocks.admitOrReserve(claim.get(), footprint, false).orElseGet(() -> {
      KvAnswer reply = execute.get();
      keyLocks.onAnswered(claim.get(), footprint, reply);
      return reply;
    });
  }

  boolean serves(KvRequest.Write write) {
    if (isClosed()) {
      return false;
    }
    for (Key key : write.keys()) {
      if (!ranges.of(key.utf8()).isServed()) {
        return false;
      }
    }
    return !(write instanceof KvRequest.Batch batch) || batch.checkedRanges().stream().allMatch(range -> ranges.served(range).contains(range));
  }

  private KvAnswer execute(WriteCommand command) {
    SessionStamp stamp = command.stamp();
    long maxValueBytes = command.bounds().maxValueBytes();
    return switch (command.write()) {
      case KvRequest.KeyWrite single -> newRun(command).execute(single);
      case KvRequest.Batch batch -> newRun(command).execute(batch);
      case KvRequest.DeleteRange deletion -> new RangeDeletion(this, deletion, Long.MAX_VALUE).execute();
      case KvRequest.DeleteRangeUpTo(var page, var revision) -> new RangeDeletion(this, page, revision).execute();
      case KvRequest.MutateRow row -> new RowRun(records, row, maxValueBytes, maxWorkBytes(), level.getAsInt()).execute();
      case KvRequest.Grant(var key, Lifetime.Ttl(var ttl, var owner)) -> new KvReply.Granted(leases.grant(leases.newId(key, owner, stamp, 0), ttl).id(), ttl);
      case KvRequest.KeepAlive(var ids) -> new KvReply.Renewed(ids.stream().map(id -> leases.find(id).map(leases::renew).map(StoredLease::ttl)).toList());
      case KvRequest.Revoke(var id) -> withLease(id, lease -> end(lease, Change.Reason.REVOKED));
      case KvRequest.InspectLease(var id) -> withLease(id, this::stateOf);
      case KvRequest.Join join -> locks.join(join, stamp);
      case KvRequest.Leave(var lock, var id) -> withLease(id, lease -> locks.leave(lease, lock));
    };
  }

  private KvAnswer answer(KvRequest.Read read) {
    return switch (read) {
      case KvRequest.Get get -> records.get(get);
      case KvRequest.Scan scan -> ScanPage.refusalOf(scan).orElseGet(() -> records.scan(scan, ranges));
      case KvRequest.ReverseScan reverse -> new ReversePage(this, reverse).read();
      case KvRequest.ReadRows rows ->
          ScanPage.refusalOf(rows.scan()).map(KvAnswer.class::cast).orElseGet(() -> new RowReader(this, rows).read());
      case KvRequest.ListKeys list -> ScanPage.refusalOf(list.scan()).orElseGet(() -> new KeyListing(this, list).read());
      case KvRequest.ReadingBatch(var batch, var maxBytes) -> newReadingRun(maxBytes).execute(batch);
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

  /**
   * How many bytes of values a step may go through that does not return them. They may have to be read from the disk.
   * Level 1 has no such limit, and no records on disk.
   */
  long maxWorkBytes() {
    return level.getAsInt() > Level.FIRST ? MAX_WORK_BYTES : Long.MAX_VALUE;
  }

  /**
   * Whether the copies of stored values in replies and votes have limits. The leader cannot apply them, because it admits a command by
   * its length. Without them, a burst of short commands could fill the heap of each replica, and again in each replay of the log.
   */
  boolean limitsCopies() {
    return level.getAsInt() >= LEVEL_OF_LIMITED_COPIES;
  }

  BatchRun newRun(WriteCommand command) {
    return new BatchRun(records, leases, locks, command.bounds().maxValueBytes(), maxWorkBytes(), Optional.of(command.stamp()),
        () -> !limitsCopies() || sessions.makeRoom(command, revisions.timeMillis()));
  }

  /** No session keeps its reply. */
  BatchRun newReadingRun(long maxValueBytes) {
    return new BatchRun(records, leases, locks, maxValueBytes, maxWorkBytes(), Optional.empty(), () -> true);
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
    while (work < MAX_EXPIRED) {
      Optional<StoredLease> due = nextToExpire().filter(lease -> lease.deadlineMillis() < revisions.timeMillis());
      if (due.isEmpty()) {
        break;
      }
      work += 1 + records.store().keysOf(due.get().id()).size();
      end(due.get(), Change.Reason.EXPIRED);
      revisions.commit();
      expiredLeases++;
    }
    return new KvReply.Ended(revisions.latest());
  }

  /**
   * A lease on which a transaction depends expires only after it. Otherwise a key could be bound to a lease that no longer exists.
   * No lease expires during a hold or a restore.
   */
  Optional<StoredLease> nextToExpire() {
    if (isClosed() || keyLocks.isHeld()) {
      return Optional.empty();
    }
    return leases.nextToExpire(lease -> !isLocked(lease));
  }

  private boolean isLocked(StoredLease lease) {
    return keyLocks.transactions() > 0 && keyLocks.isLocked(Footprint.writing(Spans.ofLease(lease.id().number())));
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
        nowMillis - history.oldestMillis().orElse(nowMillis), keyLocks.transactions());
  }

  long sizeBytes() {
    return records.store().sizeBytes() + leases.sizeBytes() + history.sizeBytes() + revisions.sizeBytes();
  }
}
