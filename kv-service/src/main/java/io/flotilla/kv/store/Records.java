package io.flotilla.kv.store;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.Change;
import io.flotilla.kv.Decimal;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvReply.ConditionFailed;
import io.flotilla.kv.KvReply.Deleted;
import io.flotilla.kv.KvReply.Found;
import io.flotilla.kv.KvReply.Item;
import io.flotilla.kv.KvReply.NotFound;
import io.flotilla.kv.KvReply.Scanned;
import io.flotilla.kv.KvReply.TooLarge;
import io.flotilla.kv.KvReply.Written;
import io.flotilla.kv.KvRequest.Add;
import io.flotilla.kv.KvRequest.Append;
import io.flotilla.kv.KvRequest.Condition;
import io.flotilla.kv.KvRequest.Delete;
import io.flotilla.kv.KvRequest.Get;
import io.flotilla.kv.KvRequest.KeyWrite;
import io.flotilla.kv.KvRequest.Put;
import io.flotilla.kv.KvRequest.Scan;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.Sum;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Executes writes and reads of single keys. Writes can be undone until they are published. */
final class Records {
  private final TreeStore store;
  private final Revisions revisions;
  /** What the keys with unpublished writes had before. */
  private final SortedMap<Key, TreeStore.Former> formers = new TreeMap<>();
  private long unpublishedBytes;

  Records(TreeStore store, Revisions revisions) {
    this.store = store;
    this.revisions = revisions;
  }

  TreeStore store() {
    return store;
  }

  Versioned of(Key key) {
    return Objects.requireNonNullElse(store.get(key.utf8()), Versioned.ABSENT);
  }

  /** Applies a write. A put binds its key to this lease. */
  KvReply apply(KeyWrite write, Optional<LeaseId> lease, long maxValueBytes) {
    Key key = write.key();
    Versioned current = of(key);
    if (!holds(write.condition(), current)) {
      return new ConditionFailed(current.version(), current.revision(), 0);
    }
    return switch (write) {
      case Put put -> put(key, put.value(), lease, current, maxValueBytes);
      case Append append -> append(key, append.suffix(), current, maxValueBytes);
      case Add add -> add(add, current, maxValueBytes);
      case Delete _ -> delete(key, current);
    };
  }

  static boolean holds(Condition condition, Versioned current) {
    boolean absent = current.version() == 0;
    return switch (condition) {
      case Condition.Always _ -> true;
      case Condition.VersionIs(long version) -> current.version() == version;
      case Condition.RevisionIs(long revision) -> !absent && current.revision() == revision;
      case Condition.Absent _ -> absent;
    };
  }

  private KvReply put(Key key, byte[] value, Optional<LeaseId> lease, Versioned current, long maxValueBytes) {
    if (value.length > maxValueBytes) {
      return new TooLarge(value.length, maxValueBytes);
    }
    long createdRevision = current.version() == 0 ? revisions.next() : current.createdRevision();
    Versioned next = new Versioned(value, current.version() + 1, revisions.next(), createdRevision, lease);
    change(key, current, next);
    return new Written(next.version(), next.revision(), value.length);
  }

  private KvReply append(Key key, byte[] suffix, Versioned current, long maxValueBytes) {
    long lengthBytes = (long) current.value().length + suffix.length;
    if (lengthBytes > maxValueBytes) {
      return new TooLarge(lengthBytes, maxValueBytes); // Checked before the copy, because the limit bounds the size of the array.
    }
    byte[] value = Arrays.copyOf(current.value(), (int) lengthBytes);
    System.arraycopy(suffix, 0, value, current.value().length, suffix.length);
    return put(key, value, current.lease(), current, maxValueBytes);
  }

  private KvReply add(Add add, Versioned current, long maxValueBytes) {
    return switch (Sum.of(add, current.version() == 0 ? Optional.empty() : Optional.of(current.value()))) {
      case Sum.Fits(long sum) -> {
        byte[] value = Decimal.format(sum);
        KvReply reply = put(add.key(), value, current.lease(), current, maxValueBytes);
        yield reply instanceof Written written ? new Found(value, written.version(), written.revision()) : reply;
      }
      case Sum.OutOfBounds(long number) -> new ConditionFailed(number, current.revision(), 0);
      case Sum.Undefined(var detail) -> new KvReply.Conflict(detail);
    };
  }

  private KvReply delete(Key key, Versioned current) {
    if (current.version() > 0) {
      change(key, current, Versioned.ABSENT);
    }
    return new Deleted(current.version() > 0, formers.isEmpty() ? revisions.latest() : revisions.next());
  }

  private void change(Key key, Versioned current, Versioned next) {
    TreeStore.Former former = store.formerOf(key.utf8(), current);
    restore(key, next);
    boolean isFirstChange = formers.putIfAbsent(key, former) == null;
    unpublishedBytes += next.value().length - (isFirstChange ? 0 : current.value().length);
  }

  /** Deletes the keys of a lease that ends, and publishes that. No write may be unpublished. */
  void deleteKeysOf(LeaseId lease, Change.Reason reason) {
    for (Key key : List.copyOf(store.keysOf(lease))) {
      store.remove(key.utf8());
      revisions.add(new Change.Delete(key, reason));
    }
  }

  /** The size of the values that the unpublished writes have left. */
  long unpublishedBytes() {
    return unpublishedBytes;
  }

  /** The records that the unpublished writes have left. */
  SortedMap<Key, Versioned> unpublished() {
    SortedMap<Key, Versioned> left = new TreeMap<>();
    formers.keySet().forEach(key -> left.put(key, of(key)));
    return left;
  }

  /** Replaces the revision of unpublished writes in a reply by 0. */
  KvReply withoutNewRevision(KvReply reply) {
    return switch (reply) {
      case KvReply.BatchApplied(var held, var replies) -> new KvReply.BatchApplied(held, replies.stream().map(this::withoutNewRevision).toList());
      case Written(var version, _, var length, var lease) -> new Written(version, 0, length, lease);
      case Deleted deleted -> new Deleted(deleted.deleted(), 0);
      case Found(var value, var version, var revision) when revision == revisions.next() -> new Found(value, version, 0);
      case KvReply other -> other;
    };
  }

  /** Writes a record of {@link #unpublished} again, at the next revision. */
  void redo(Key key, Versioned record) {
    // If the transaction creates the key, the record has the revision of the vote, which another write may have taken since.
    long createdRevision = record.createdRevision() == record.revision() ? revisions.next() : record.createdRevision();
    change(key, of(key), new Versioned(record.value(), record.version(), revisions.next(), createdRevision, record.lease()));
  }

  /** Makes the writes final, and adds the last change of each key to the history. */
  void publish(Change.Reason ofDeletions) {
    formers.forEach((key, former) -> {
      Versioned now = of(key);
      if (now.version() > 0) {
        revisions.add(new Change.Put(key, now.value(), now.version()));
      } else if (former.existed()) {
        revisions.add(new Change.Delete(key, ofDeletions));
      } else {
        revisions.useNext(); // The batch has created and deleted the key. Its replies name the revision.
      }
    });
    forgetFormers();
  }

  /** Undoes the unpublished writes. */
  void undo() {
    formers.forEach((key, former) -> store.undo(key.utf8(), former));
    forgetFormers();
  }

  private void forgetFormers() {
    formers.clear();
    unpublishedBytes = 0;
  }

  /** Sets a record, or deletes it, without counting this as a change. */
  void restore(Key key, Versioned record) {
    if (record.version() == 0) {
      store.remove(key.utf8());
    } else {
      store.put(key.utf8(), record);
    }
  }

  /** Deletes the first records of the range, until it has reached one of the limits. This does not count as a change. */
  void deleteSome(KeyRange range, int maxKeys, long maxValueBytes) {
    int[] keys = {0};
    long[] valueBytes = {0};
    store.removeFirst(Spans.covering(range), (_, record) -> {
      boolean hasRoom = keys[0]++ < maxKeys && valueBytes[0] < maxValueBytes;
      valueBytes[0] += record.value().length;
      return hasRoom;
    });
  }

  boolean isEmpty(KeyRange range) {
    List<byte[]> first = new ArrayList<>(1);
    store.scan(Spans.covering(range), (key, _) -> !first.add(key));
    return first.isEmpty();
  }

  KvReply get(Get get) {
    Versioned found = store.get(get.key().utf8());
    return found == null ? new NotFound() : new Found(found.value(), found.version(), found.revision());
  }

  KvReply scan(Scan scan, Ranges ranges) {
    ScanPage<Item> page = new ScanPage<>(scan, ranges);
    store.scan(Spans.covering(scan),
        (key, record) -> page.offer(key, new Item(new Key(key), record.value(), record.version(), record.revision()), record.value().length));
    return new Scanned(page.items(), page.cursor(), revisions.latest());
  }
}
