package io.flotilla.kv.store;

import io.flotilla.kv.Change;
import io.flotilla.kv.Check;
import io.flotilla.kv.Findings;
import io.flotilla.kv.GroupReplies;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.Lifetime;
import io.flotilla.kv.SessionStamp;
import io.flotilla.raft.machine.layers.Span;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Executes one batch, or one write of a key: completely or not at all, even if it throws. It can also try a batch without applying it. */
final class BatchRun {
  /** What a part of a transaction would do. */
  record Trial(Optional<KvReply.CheckFailed> failedCheck, Branch then, Optional<Branch> otherwise, long maxBytes) {
    Findings findings(Findings.Positions positions) {
      return new Findings(positions, failedCheck, then.reply(), otherwise.map(Branch::reply), maxBytes);
    }
  }

  private final Records records;
  private final Leases leases;
  private final Locks locks;
  private final long maxValueBytes;
  private final long maxWorkBytes;
  private final Optional<SessionStamp> stamp;
  private final BooleanSupplier hasRoomForLargeReply;
  /** The leases of puts with a TTL. They are created only once the batch has succeeded. */
  private final Map<LeaseId, Duration> newLeases = new TreeMap<>();
  /** Of both branches of a trial, because their replies must fit into one message. */
  private long readBytes;

  /** Only a batch without writes has no stamp. */
  BatchRun(Records records, Leases leases, Locks locks, long maxValueBytes, long maxWorkBytes, Optional<SessionStamp> stamp,
      BooleanSupplier hasRoomForLargeReply) {
    this.records = records;
    this.leases = leases;
    this.locks = locks;
    this.maxValueBytes = maxValueBytes;
    this.maxWorkBytes = maxWorkBytes;
    this.stamp = stamp;
    this.hasRoomForLargeReply = hasRoomForLargeReply;
  }

  KvReply execute(KvRequest.KeyWrite write) {
    return allOrNothing(() -> apply(write));
  }

  KvReply execute(KvRequest.Batch batch) {
    Optional<KvReply.CheckFailed> failed = failedCheckOf(batch);
    if (failed.isPresent() && batch.otherwise().isEmpty()) {
      return failed.get();
    }
    return allOrNothing(() -> applyAll(failed.isEmpty(), failed.isEmpty() ? batch.operations() : batch.otherwise().get()));
  }

  Trial tryOut(KvRequest.Batch batch) {
    Optional<KvReply.CheckFailed> failed = failedCheckOf(batch);
    return new Trial(failed, tryOut(failed.isEmpty() ? batch.operations() : List.of()), batch.otherwise().map(this::tryOut),
        Math.min(maxValueBytes, KvLimits.MAX_PAGE_BYTES));
  }

  private Branch tryOut(List<KvRequest.Operation> operations) {
    try {
      KvReply reply = applyAll(true, operations);
      // Whatever the client's own limit is, the vote and the commit must fit into messages. Otherwise the keys would stay locked forever.
      if (readBytes > KvLimits.MAX_PAGE_BYTES) {
        reply = new KvReply.TooLarge(readBytes, KvLimits.MAX_PAGE_BYTES);
      }
      return isApplied(reply) ? new Branch(records.withoutNewRevision(reply), records.unpublished(), new TreeMap<>(newLeases))
          : new Branch(reply, new TreeMap<>(), new TreeMap<>());
    } finally {
      records.undo();
      newLeases.clear();
    }
  }

  /** The leases whose end would change what the batch finds or does. */
  Set<LeaseId> leasesOf(KvRequest.Batch batch) {
    Set<LeaseId> found = new TreeSet<>(batch.boundLeases());
    List<Key> keys = new ArrayList<>(batch.keys());
    for (Check check : batch.checks()) {
      switch (check) {
        case Check.RangeIs range -> keys.addAll(recordsOf(range).keySet());
        case Check.LockHeld(var lock, var token) -> locks.holderOf(lock, token).ifPresent(found::add);
        case Check.KeyIs _, Check.ValueIs _ -> { }
      }
    }
    keys.forEach(key -> records.of(key).lease().ifPresent(found::add));
    return found;
  }

  private KvReply allOrNothing(Supplier<KvReply> work) {
    try {
      KvReply reply = work.get();
      if (isApplied(reply)) {
        newLeases.forEach(leases::grant);
        records.publish(Change.Reason.REQUESTED);
      }
      return reply;
    } finally {
      records.undo(); // Does nothing once the writes are published.
    }
  }

  private static boolean isApplied(KvReply reply) {
    return reply instanceof KvReply.Written || reply instanceof KvReply.Deleted || reply instanceof KvReply.BatchApplied
        || reply instanceof KvReply.Found;
  }

  private Optional<KvReply.CheckFailed> failedCheckOf(KvRequest.Batch batch) {
    for (int i = 0; i < batch.checks().size(); i++) {
      Check check = batch.checks().get(i);
      if (!holds(check)) {
        Versioned found = check instanceof Check.KeyIs || check instanceof Check.ValueIs ? records.of(check.key()) : Versioned.ABSENT;
        return Optional.of(new KvReply.CheckFailed(i, found.version(), found.revision()));
      }
    }
    return Optional.empty();
  }

  private boolean holds(Check check) {
    return switch (check) {
      case Check.KeyIs(var key, var condition) -> Records.holds(condition, records.of(key));
      case Check.ValueIs(var key, var value) -> records.of(key).version() > 0 && Arrays.equals(records.of(key).value(), value);
      case Check.LockHeld(var lock, var token) -> locks.holderOf(lock, token).isPresent();
      case Check.RangeIs range -> {
        Collection<Versioned> found = recordsOf(range).values();
        yield found.size() == range.count() && found.stream().allMatch(record -> record.revision() <= range.revision());
      }
    };
  }

  /** At most one more than the check expects, without their values. */
  private Map<Key, Versioned> recordsOf(Check.RangeIs check) {
    Span span = Spans.of(check.range());
    Map<Key, Versioned> found = new LinkedHashMap<>();
    records.store().scan(span, (key, record) -> found.put(new Key(key), record.withoutValue()) == null && found.size() <= check.count());
    return found;
  }

  private KvReply applyAll(boolean checksHeld, List<KvRequest.Operation> operations) {
    List<KvReply> replies = new ArrayList<>(operations.size());
    long foundBytes = 0;
    for (KvRequest.Operation operation : operations) {
      KvReply reply = apply(operation);
      if (reply instanceof KvReply.ConditionFailed failed) {
        records.undo(); // The reply shows the record before the batch.
        Versioned before = records.of(operation.key());
        long found = operation instanceof KvRequest.Add ? failed.number() : before.version();
        return new KvReply.ConditionFailed(found, before.revision(), replies.size());
      }
      if (operation instanceof KvRequest.Write && !isApplied(reply)) {
        return reply;
      }
      // Stops early, because each get after an append keeps its own copy of the value.
      foundBytes += reply instanceof KvReply.Found found ? found.value().length : 0;
      if (foundBytes > maxValueBytes) {
        return new KvReply.TooLarge(foundBytes, maxValueBytes);
      }
      // Each append to a value on disk leaves a copy of it.
      if (records.unpublishedBytes() - maxValueBytes > maxWorkBytes) {
        return new KvReply.TooLarge(records.unpublishedBytes(), maxValueBytes);
      }
      replies.add(reply);
    }
    KvReply.BatchApplied applied = new KvReply.BatchApplied(checksHeld, replies);
    // The reply must fit into a message. So must the event for watchers, which has the whole values even after small appends.
    long bytes = Math.max(readBytes + applied.readBytes(), records.unpublishedBytes());
    if (bytes > maxValueBytes) {
      return new KvReply.TooLarge(bytes, maxValueBytes);
    }
    if (applied.readBytes() > Session.SMALL_REPLY_BYTES && !hasRoomForLargeReply.getAsBoolean()) {
      return GroupReplies.NO_ROOM_FOR_REPLY;
    }
    readBytes += applied.readBytes();
    return applied;
  }

  private KvReply apply(KvRequest.Operation operation) {
    return switch (operation) {
      case KvRequest.Get get -> records.get(get);
      case KvRequest.Put put -> switch (put.lifetime()) {
        case Lifetime.Permanent _ -> records.apply(put, Optional.empty(), maxValueBytes);
        case Lifetime.Keep _ -> records.apply(put, records.of(put.key()).lease(), maxValueBytes);
        case Lifetime.Leased(var lease) -> putWithLease(put, lease);
        case Lifetime.Ttl ttl -> putWithNewLease(put, ttl);
      };
      case KvRequest.KeyWrite other -> records.apply(other, Optional.empty(), maxValueBytes);
    };
  }

  private KvReply putWithLease(KvRequest.Put put, LeaseId lease) {
    if (leases.find(lease).isEmpty()) {
      return new KvReply.NoLease();
    }
    KvReply reply = records.apply(put, Optional.of(lease), maxValueBytes);
    return records.store().keysOf(lease).size() > KvLimits.MAX_LEASE_KEYS
        ? new KvReply.Conflict("a lease can bind at most %s keys".formatted(KvLimits.MAX_LEASE_KEYS)) : reply;
  }

  private KvReply putWithNewLease(KvRequest.Put put, Lifetime.Ttl ttl) {
    LeaseId lease = leases.newId(put.key(), ttl.owner(), stamp.orElseThrow(), newLeases.size());
    newLeases.put(lease, ttl.duration());
    KvReply reply = records.apply(put, Optional.of(lease), maxValueBytes);
    return reply instanceof KvReply.Written(var version, var revision, var length, _)
        ? new KvReply.Written(version, revision, length, Optional.of(lease)) : reply;
  }
}
