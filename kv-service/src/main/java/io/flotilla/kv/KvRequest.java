package io.flotilla.kv;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.codec.Since;
import io.flotilla.kv.row.Mutation;
import io.flotilla.kv.row.RowFilter;
import io.flotilla.kv.row.TableKeys;
import io.flotilla.kv.row.TableNames;
import io.flotilla.kv.row.TableRules;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A request to the key-value store. Do not change the arrays of keys and values after creating a request. */
public sealed interface KvRequest {
  /** The request goes to the group that serves this key. */
  byte[] firstKey();

  /** A change. It goes through the Raft log, and is applied only once even if it is sent several times. */
  sealed interface Write extends KvRequest {
    /** The keys, locks or units of leases that it uses. */
    List<Key> keys();

    /** The size of all values in the request. */
    default long valueBytes() {
      return 0;
    }

    @Override
    default byte[] firstKey() {
      return keys().getFirst().utf8();
    }
  }

  /** A request whose reply is not a {@link KvReply}, unless it is refused. Send it with {@link KvClient#ask}. */
  sealed interface WithOwnReply extends KvRequest {}

  /** A request that can be a part of a {@link Batch}. */
  sealed interface Operation extends KvRequest {
    Key key();
  }

  /** A change of one key. */
  sealed interface KeyWrite extends Write, Operation {
    @Override
    default List<Key> keys() {
      return List.of(key());
    }

    /** The write is applied only if this condition holds. */
    Condition condition();
  }

  /** A request that changes nothing. */
  sealed interface Read extends KvRequest, KvQuery {
    default Consistency consistency() {
      return Consistency.LINEARIZABLE;
    }
  }

  /** A read of one key or lock. */
  sealed interface KeyRead extends Read {
    Key key();

    @Override
    default byte[] firstKey() {
      return key().utf8();
    }
  }

  record Put(Key key, byte[] value, Condition condition, Lifetime lifetime) implements KeyWrite {
    public Put {
      if (lifetime instanceof Lifetime.Leased(var lease)) {
        lease.checkUnit(key);
      }
    }

    /** A put that makes the key permanent. */
    public Put(Key key, byte[] value, Condition condition) {
      this(key, value, condition, Lifetime.PERMANENT);
    }

    @Override
    public long valueBytes() {
      return value.length;
    }
  }

  /** Appends to the value. If the key does not exist, the value becomes {@code suffix}. The key keeps its lease. */
  record Append(Key key, byte[] suffix, Condition condition) implements KeyWrite {
    @Override
    public long valueBytes() {
      return suffix.length;
    }
  }

  /**
   * Adds {@code by} to the decimal number in a key. A key that does not exist counts as 0. The key keeps its lease.
   * The reply is {@link KvReply.Found} with the sum. It is {@link KvReply.ConditionFailed} if the sum would be below
   * {@code min} or above {@code max}, and {@link KvReply.Conflict} if the value is not a number or the sum overflows.
   */
  @Since(2)
  record Add(Key key, long by, long min, long max) implements KeyWrite {
    public Add {
      if (min > max) {
        throw new IllegalArgumentException("min = " + min + ": must be at most max = " + max);
      }
    }

    /** An add without bounds. */
    public Add(Key key, long by) {
      this(key, by, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    public Add withMin(long lowest) {
      return new Add(key, by, lowest, max);
    }

    public Add withMax(long highest) {
      return new Add(key, by, min, highest);
    }

    /** The bounds are its only condition. For another one, put it into a batch with a check. */
    @Override
    public Condition condition() {
      return Condition.ALWAYS;
    }
  }

  record Delete(Key key, Condition condition) implements KeyWrite {}

  /**
   * Deletes the first keys of a range, in one group and at one revision. The reply is {@link RangeDeleted}, which has
   * the range for the next page. Several pages together are not atomic.
   *
   * @param limit the maximum number of keys. A page also ends at 1 MiB of keys, or at 16 MiB of values
   */
  @Since(2)
  record DeleteRange(KeyRange range, int limit) implements Write, WithOwnReply {
    public DeleteRange {
      if (limit < 1 || limit > KvLimits.MAX_DELETED_KEYS) {
        throw new IllegalArgumentException(
            "limit must be from 1 to %d, not %d".formatted(KvLimits.MAX_DELETED_KEYS, limit));
      }
      if (range.intersect(KeyRange.ALL).isEmpty()) {
        throw new IllegalArgumentException("the start of a range must be before its end");
      }
      Key _ = firstKeyOf(range); // Refuses a start that is too long.
    }

    /** A page with the default limit. */
    public DeleteRange(KeyRange range) {
      this(range, KvLimits.DEFAULT_DELETED_KEYS);
    }

    /** Returns the first possible key of the range. */
    @Override
    public List<Key> keys() {
      return List.of(firstKeyOf(range));
    }

    private static Key firstKeyOf(KeyRange range) {
      return Key.atLeast(range.start().getBytes(StandardCharsets.UTF_8));
    }
  }

  /**
   * Like its page, but ends before the first key that was changed after {@code revision}. So it cannot delete what was
   * written later, however late it arrives.
   *
   * @param revision must come from {@link GetRevision}, and the page must lie in the range of that reply
   */
  @Since(3)
  record DeleteRangeUpTo(DeleteRange page, long revision) implements Write, WithOwnReply {
    @Override
    public List<Key> keys() {
      return page.keys();
    }
  }

  /**
   * If all checks hold, applies {@code operations}, and if not, {@code otherwise}. They are applied in order and at one revision, or not at all.
   * Each sees the effects of the earlier ones. Keys in several groups make it a transaction with two-phase commit.
   *
   * @param otherwise if empty, the reply to a failed check is {@link KvReply.CheckFailed}
   */
  record Batch(List<Check> checks, List<Operation> operations, Optional<List<Operation>> otherwise) implements Write {
    public Batch {
      checks = List.copyOf(checks);
      operations = List.copyOf(operations);
      otherwise = otherwise.map(List::copyOf);
    }

    /** A batch without checks. */
    public Batch(List<? extends Operation> operations) {
      this(List.of(), List.copyOf(operations), Optional.empty());
    }

    public static Batch when(Check... checks) {
      return new Batch(List.of(checks), List.of(), Optional.empty());
    }

    public Batch then(Operation... ifAllHold) {
      return new Batch(checks, List.of(ifAllHold), otherwise);
    }

    public Batch orElse(Operation... ifOneFails) {
      return new Batch(checks, operations, Optional.of(List.of(ifOneFails)));
    }

    public List<Operation> bothBranches() {
      return otherwise.isEmpty() ? operations : Stream.concat(operations.stream(), otherwise.get().stream()).toList();
    }

    /** Returns one key for each operation and check. */
    @Override
    public List<Key> keys() {
      List<Key> keys = new ArrayList<>();
      bothBranches().forEach(operation -> keys.add(operation.key()));
      checks.forEach(check -> keys.add(check.key()));
      return keys;
    }

    public List<KeyRange> checkedRanges() {
      List<KeyRange> ranges = new ArrayList<>();
      for (Check check : checks) {
        if (check instanceof Check.RangeIs checked) {
          ranges.add(checked.range());
        }
      }
      return ranges;
    }

    /** The existing leases to which the batch may bind keys. */
    public List<LeaseId> boundLeases() {
      List<LeaseId> leases = new ArrayList<>();
      for (Operation operation : bothBranches()) {
        if (operation instanceof Put(_, _, _, Lifetime.Leased(var lease))) {
          leases.add(lease);
        }
      }
      return leases;
    }

    public boolean onlyReads() {
      return bothBranches().stream().allMatch(Get.class::isInstance);
    }

    @Override
    public long valueBytes() {
      return bothBranches().stream().mapToLong(operation -> operation instanceof Write write ? write.valueBytes() : 0).sum();
    }
  }

  /** The form in which a client sends a batch that only reads. It adds no entry to the log. */
  record ReadingBatch(Batch batch, long maxValueBytes) implements Read {
    public ReadingBatch {
      if (!batch.onlyReads() || batch.keys().isEmpty()) {
        throw new IllegalArgumentException("the batch must read, and must not write");
      }
    }

    @Override
    public byte[] firstKey() {
      return batch.firstKey();
    }
  }

  record Get(Key key, Consistency consistency) implements KeyRead, Operation {}

  /**
   * Reads a range in key order (unsigned bytes of UTF-8).
   *
   * @param prefix only keys with this prefix; empty: all keys
   * @param start the first key, inclusive
   * @param end the last key, exclusive
   * @param limit maximum number of items, see {@link KvLimits}. A page with large values may have fewer
   * @param cursor the cursor of the previous page, to read the next one
   */
  record Scan(byte[] prefix, Optional<byte[]> start, Optional<byte[]> end, int limit, Optional<String> cursor,
      Consistency consistency) implements Read {
    /** The same scan, from the next page on. */
    public Scan from(String nextCursor) {
      return new Scan(prefix, start, end, limit, Optional.of(nextCursor), consistency);
    }

    /** Whether the key, which is not below the start, is in the range. */
    public boolean reaches(byte[] key) {
      return key.length >= prefix.length && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length)
          && (end.isEmpty() || Arrays.compareUnsigned(key, end.get()) < 0);
    }

    /** The first possible key of the page. A cursor that cannot be read counts as none. */
    @Override
    public byte[] firstKey() {
      return cursor.flatMap(ScanCursor::nextKey).orElseGet(this::firstKeyOfAll);
    }

    /** The first possible key of the whole range. */
    public byte[] firstKeyOfAll() {
      return start.filter(key -> Arrays.compareUnsigned(key, prefix) > 0).orElse(prefix);
    }
  }

  /**
   * Reads the range of a scan from its last key down. The scan's cursor must come from a page of this direction.
   *
   * @param withValues true: the reply is {@link KvReply.Scanned}. False: it is {@link KvReply.Listed}, without values
   */
  @Since(2)
  record ReverseScan(Scan scan, boolean withValues) implements Read {
    /** A reverse scan with values. */
    public ReverseScan(Scan scan) {
      this(scan, true);
    }

    /** The same scan, from the next page on. */
    public ReverseScan from(String nextCursor) {
      return new ReverseScan(scan.from(nextCursor), withValues);
    }

    /** Returns bytes in the shard that has the last possible key of the page. They need not be a valid key. */
    @Override
    public byte[] firstKey() {
      return ReverseCursor.justBelow(ReverseCursor.endOfPage(scan));
    }

    @Override
    public Consistency consistency() {
      return scan.consistency();
    }
  }

  /**
   * A scan for browsing. The reply is {@link KvReply.Listed}.
   *
   * @param delimiter keys that have this text after the scan's prefix are listed as one folder. Empty: no folders
   */
  record ListKeys(Scan scan, String delimiter, boolean withValues) implements Read {
    @Override
    public byte[] firstKey() {
      return scan.firstKey();
    }

    @Override
    public Consistency consistency() {
      return scan.consistency();
    }
  }

  // Tables. Programs use them through kv.table.Tables, which knows the rules.

  /** Changes one row atomically. The reply is {@link RowMutated}, or a refusal such as {@link KvReply.CheckFailed}. */
  @Since(2)
  record MutateRow(String table, String row, Mutation mutation, TableRules rules) implements Write, WithOwnReply {
    public MutateRow {
      TableNames.checkTable(table);
      TableNames.checkRow(row);
    }

    /** Returns the unit of the row, which is the prefix of all its keys. */
    @Override
    public List<Key> keys() {
      return List.of(Key.of(TableKeys.ofRow(table, row)));
    }

    @Override
    public long valueBytes() {
      return mutation.bothBranches().stream()
          .mapToLong(step -> step instanceof Mutation.SetCell set ? set.value().length : 0).sum();
    }

    public boolean onlyDeletes() {
      return mutation.bothBranches().stream()
          .noneMatch(step -> step instanceof Mutation.SetCell || step instanceof Mutation.IncrementCell);
    }
  }

  /**
   * Reads the columns in the range of a scan, whose limit counts rows. The reply is {@link RowsRead}.
   *
   * @param findsGarbage true: the reply names only the columns that have garbage, and has no cells
   */
  @Since(2)
  record ReadRows(Scan scan, RowFilter filter, TableRules rules, boolean findsGarbage) implements Read, WithOwnReply {
    @Override
    public byte[] firstKey() {
      return scan.firstKey();
    }

    @Override
    public Consistency consistency() {
      return scan.consistency();
    }
  }

  // Leases

  /** Creates a lease for the unit of this key. The reply is {@link KvReply.Granted}. */
  record Grant(Key key, Lifetime.Ttl ttl) implements Write {
    @Override
    public List<Key> keys() {
      return List.of(key);
    }
  }

  /** Starts the TTL of these leases again. They must be in one group. The reply is {@link KvReply.Renewed}. */
  record KeepAlive(List<LeaseId> leases) implements Write {
    @Override
    public List<Key> keys() {
      return leases.stream().map(LeaseId::unit).toList();
    }
  }

  /** A write that needs an existing lease. Without it, the reply is {@link KvReply.NoLease}. */
  sealed interface LeaseWrite extends Write {
    LeaseId lease();

    @Override
    default List<Key> keys() {
      return List.of(lease().unit());
    }
  }

  /** Ends a lease with its keys and its places in locks. The reply is {@link KvReply.Ended}. */
  record Revoke(LeaseId lease) implements LeaseWrite {}

  /** The reply is {@link KvReply.LeaseState}. It changes nothing, but goes through the log, because only an entry has the group's current time. */
  record InspectLease(LeaseId lease) implements LeaseWrite {}

  // Locks

  /**
   * Takes a permit of a lock ({@link KvReply.Held}), or the last place in its queue ({@link KvReply.Queued}). A lease that has a place keeps it.
   *
   * @param permits how many leases may hold the lock together. All its places must name the same number
   * @param value what others see of this holder, such as its address
   * @param queues false: the reply is {@link KvReply.Taken} if no permit is free
   */
  record Join(Key lock, Lifetime.Limited lifetime, int permits, byte[] value, boolean queues) implements Write {
    public Join {
      if (permits < 1 || permits > KvLimits.MAX_PERMITS) {
        throw new IllegalArgumentException("a lock must have 1 to %d permits, not %d".formatted(KvLimits.MAX_PERMITS, permits));
      }
      if (value.length > KvLimits.MAX_LOCK_VALUE_BYTES) {
        throw new IllegalArgumentException("a lock's value must have at most %d bytes, not %d".formatted(KvLimits.MAX_LOCK_VALUE_BYTES, value.length));
      }
      if (lifetime instanceof Lifetime.Leased(var lease)) {
        lease.checkUnit(lock);
      }
    }

    @Override
    public List<Key> keys() {
      return List.of(lock);
    }
  }

  /** Releases a lock, or leaves its queue. The reply is {@link KvReply.Ended}. */
  record Leave(Key lock, LeaseId lease) implements LeaseWrite {}

  /** Asks whether a lease holds a lock. The replies are those of {@link Join}. */
  record GetPlace(Key key, LeaseId lease) implements KeyRead {}

  /** The reply is {@link KvReply.LockState}. */
  record GetLock(Key key) implements KeyRead {}

  /** Lists the locks that are held. The reply is {@link KvReply.LocksScanned}. */
  record ScanLocks(Scan scan) implements Read {
    @Override
    public byte[] firstKey() {
      return scan.firstKey();
    }
  }

  // Watches

  /** Asks for the current revision of a range ({@link KvReply.AtRevision}), and checks that a watch can continue after the id. */
  record GetRevision(KeyRange range, Optional<WatchId> after) implements Read {
    @Override
    public byte[] firstKey() {
      return range.start().getBytes(StandardCharsets.UTF_8);
    }
  }

  /** How recent the data of a read must be. */
  enum Consistency {
    /** Sees every write that was acknowledged before the read was sent. */
    LINEARIZABLE,
    /** The same guarantee without a round of messages, but only if clocks drift less than configured. */
    LEASE,
    /** Reads the state of any replica, which may be outdated. */
    STALE
  }

  /** A write is applied only if its condition holds. Otherwise the reply is {@link KvReply.ConditionFailed}. */
  sealed interface Condition {
    record Always() implements Condition {}

    /** The key has this version. 0: the key does not exist. */
    record VersionIs(long version) implements Condition {}

    /** The key was last changed at this revision. */
    record RevisionIs(long revision) implements Condition {}

    record Absent() implements Condition {}

    Condition ALWAYS = new Always();
  }
}
