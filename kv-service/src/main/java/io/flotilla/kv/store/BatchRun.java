package io.flotilla.kv.store;

import io.flotilla.kv.Change;
import io.flotilla.kv.Check;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.Lifetime;
import io.flotilla.kv.SessionStamp;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Executes one batch, or one write of a key: completely or not at all, even if it throws. */
final class BatchRun {
  private final Records records;
  private final Leases leases;
  private final Locks locks;
  private final long maxValueBytes;
  private final Optional<SessionStamp> stamp;
  /** The leases of puts with a TTL. They are created only once the batch has succeeded. */
  private final Map<LeaseId, Duration> newLeases = new TreeMap<>();

  /** Only a batch without writes has no stamp. */
  BatchRun(Records records, Leases leases, Locks locks, long maxValueBytes, Optional<SessionStamp> stamp) {
    this.records = records;
    this.leases = leases;
    this.locks = locks;
    this.maxValueBytes = maxValueBytes;
    this.stamp = stamp;
  }

  KvReply execute(KvRequest.KeyWrite write) {
    return allOrNothing(() -> apply(write));
  }

  KvReply execute(KvRequest.Batch batch) {
    OptionalInt failed = IntStream.range(0, batch.checks().size()).filter(i -> !holds(batch.checks().get(i))).findFirst();
    if (failed.isPresent() && batch.otherwise().isEmpty()) {
      return new KvReply.CheckFailed(failed.getAsInt());
    }
    return allOrNothing(() -> applyAll(failed.isEmpty(), failed.isEmpty() ? batch.operations() : batch.otherwise().get()));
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
    return reply instanceof KvReply.Written || reply instanceof KvReply.Deleted || reply instanceof KvReply.BatchApplied;
  }

  private boolean holds(Check check) {
    return switch (check) {
      case Check.KeyIs(var key, var condition) -> Records.holds(condition, records.of(key));
      case Check.ValueIs(var key, var value) -> records.of(key).version() > 0 && Arrays.equals(records.of(key).value(), value);
      case Check.LockHeld(var lock, var token) -> locks.isHeldBy(lock, token);
      case Check.RangeIs(var range, var count, var revision) -> {
        Span span = Span.of(range);
        List<Versioned> found = new ArrayList<>();
        records.store().scan(span.start(), (key, record) -> span.contains(key) && found.add(record) && found.size() <= count);
        yield found.size() == count && found.stream().allMatch(record -> record.revision() <= revision);
      }
    };
  }

  private KvReply applyAll(boolean checksHeld, List<KvRequest.Operation> operations) {
    List<KvReply> replies = new ArrayList<>(operations.size());
    long readBytes = 0;
    for (KvRequest.Operation operation : operations) {
      KvReply reply = apply(operation);
      if (reply instanceof KvReply.ConditionFailed) {
        records.undo(); // The reply shows the record before the batch.
        return new KvReply.ConditionFailed(records.of(operation.key()).version(), records.of(operation.key()).revision(), replies.size());
      }
      if (operation instanceof KvRequest.Write && !isApplied(reply)) {
        return reply;
      }
      readBytes += reply instanceof KvReply.Found found ? found.value().length : 0;
      // The reply must fit into a message, and the id of a new lease can be as long as its key.
      readBytes += reply instanceof KvReply.Written written && written.newLease().isPresent() ? operation.key().utf8().length : 0;
      if (readBytes > maxValueBytes) {
        return new KvReply.TooLarge(readBytes, maxValueBytes);
      }
      replies.add(reply);
    }
    // Watchers get whole values. So a batch of small appends to large values would be a huge event.
    long writtenBytes = records.unpublishedBytes();
    return writtenBytes > maxValueBytes ? new KvReply.TooLarge(writtenBytes, maxValueBytes) : new KvReply.BatchApplied(checksHeld, replies);
  }

  private KvReply apply(KvRequest.Operation operation) {
    return switch (operation) {
      case KvRequest.Get get -> records.get(get);
      case KvRequest.Put put -> switch (put.lifetime()) {
        case Lifetime.Permanent _ -> records.apply(put, 0, maxValueBytes);
        case Lifetime.Keep _ -> records.apply(put, records.of(put.key()).lease(), maxValueBytes);
        case Lifetime.Leased(var lease) -> putWithLease(put, lease);
        case Lifetime.Ttl(var ttl) -> putWithNewLease(put, ttl);
      };
      case KvRequest.KeyWrite other -> records.apply(other, 0, maxValueBytes);
    };
  }

  private KvReply putWithLease(KvRequest.Put put, LeaseId lease) {
    if (leases.find(lease).isEmpty()) {
      return new KvReply.NoLease();
    }
    KvReply reply = records.apply(put, lease.number(), maxValueBytes);
    return records.store().keysOf(lease).size() > KvLimits.MAX_LEASE_KEYS
        ? new KvReply.Conflict("a lease can bind at most %d keys".formatted(KvLimits.MAX_LEASE_KEYS)) : reply;
  }

  private KvReply putWithNewLease(KvRequest.Put put, Duration ttl) {
    LeaseId lease = leases.newId(put.key(), stamp.orElseThrow(), newLeases.size());
    newLeases.put(lease, ttl);
    KvReply reply = records.apply(put, lease.number(), maxValueBytes);
    return reply instanceof KvReply.Written(var version, var revision, var length, _)
        ? new KvReply.Written(version, revision, length, Optional.of(lease)) : reply;
  }
}
