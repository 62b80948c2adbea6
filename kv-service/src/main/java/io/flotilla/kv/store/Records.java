package io.flotilla.kv.store;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.CopyPage.CopiedRecord;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvReply.BatchApplied;
import io.flotilla.kv.KvReply.ConditionFailed;
import io.flotilla.kv.KvReply.Deleted;
import io.flotilla.kv.KvReply.Failed;
import io.flotilla.kv.KvReply.Found;
import io.flotilla.kv.KvReply.Invalid;
import io.flotilla.kv.KvReply.Item;
import io.flotilla.kv.KvReply.NotFound;
import io.flotilla.kv.KvReply.OutcomeUnknown;
import io.flotilla.kv.KvReply.Scanned;
import io.flotilla.kv.KvReply.SequenceSuperseded;
import io.flotilla.kv.KvReply.TooLarge;
import io.flotilla.kv.KvReply.Unavailable;
import io.flotilla.kv.KvReply.Written;
import io.flotilla.kv.KvRequest.Append;
import io.flotilla.kv.KvRequest.Batch;
import io.flotilla.kv.KvRequest.Condition;
import io.flotilla.kv.KvRequest.Delete;
import io.flotilla.kv.KvRequest.Get;
import io.flotilla.kv.KvRequest.KeyWrite;
import io.flotilla.kv.KvRequest.Put;
import io.flotilla.kv.KvRequest.Scan;
import io.flotilla.kv.KvRequest.Write;
import io.flotilla.kv.ScanCursor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Executes writes and reads on a store. It counts the commands that changed something, and this count is the revision of their changes. */
final class Records {
  private static final Versioned NOTHING = new Versioned(new byte[0], 0, 0);

  private final TreeStore store;
  private long revision;
  private long nextRevision;

  /** A key's record before a batch changed it, to undo the change. */
  private record Former(byte[] key, Versioned record) {}

  Records(TreeStore store, long revision) {
    this.store = store;
    this.revision = revision;
  }

  TreeStore store() {
    return store;
  }

  /** The number of commands so far that changed something. */
  long revision() {
    return revision;
  }

  /** Applies a write. If this method throws, nothing has changed. */
  KvReply apply(Write write, long maxValueBytes) {
    nextRevision = revision + 1;
    return switch (write) {
      case KeyWrite single -> applyOne(single, maxValueBytes);
      case Batch batch -> applyAllOrNothing(batch, maxValueBytes);
    };
  }

  private KvReply applyOne(KeyWrite write, long maxValueBytes) {
    byte[] key = write.key().utf8();
    Versioned found = store.get(key);
    Versioned current = found == null ? NOTHING : found;
    if (!holds(write.condition(), current)) {
      return new ConditionFailed(current.version(), current.revision(), 0);
    }
    return switch (write) {
      case Put put -> store(key, put.value(), current, maxValueBytes);
      case Append append -> append(key, append.suffix(), current, maxValueBytes);
      case Delete _ -> delete(key, current);
    };
  }

  private static boolean holds(Condition condition, Versioned current) {
    boolean absent = current.version() == 0;
    return switch (condition) {
      case Condition.Always _ -> true;
      case Condition.VersionIs(long version) -> current.version() == version;
      case Condition.RevisionIs(long revision) -> !absent && current.revision() == revision;
      case Condition.Absent _ -> absent;
    };
  }

  private KvReply store(byte[] key, byte[] value, Versioned current, long maxValueBytes) {
    if (value.length > maxValueBytes) {
      return new TooLarge(value.length, maxValueBytes);
    }
    Versioned next = new Versioned(value, current.version() + 1, nextRevision);
    store.put(key, next);
    revision = nextRevision;
    return new Written(next.version(), revision, value.length);
  }

  private KvReply append(byte[] key, byte[] suffix, Versioned current, long maxValueBytes) {
    long lengthBytes = (long) current.value().length + suffix.length;
    if (lengthBytes > maxValueBytes) {
      return new TooLarge(lengthBytes, maxValueBytes); // Checked before the copy, because the limit bounds the size of the array.
    }
    byte[] value = Arrays.copyOf(current.value(), (int) lengthBytes);
    System.arraycopy(suffix, 0, value, current.value().length, suffix.length);
    return store(key, value, current, maxValueBytes);
  }

  private KvReply delete(byte[] key, Versioned current) {
    if (current.version() == 0) {
      return new Deleted(false, revision);
    }
    store.remove(key);
    revision = nextRevision;
    return new Deleted(true, revision);
  }

  private KvReply applyAllOrNothing(Batch batch, long maxValueBytes) {
    long revisionBefore = revision;
    Deque<Former> formers = new ArrayDeque<>();
    try {
      return applyAll(batch, maxValueBytes, formers, revisionBefore);
    } catch (RuntimeException | AssertionError | StackOverflowError bug) {
      undo(formers, revisionBefore);
      throw bug;
    }
  }

  /** Applies the writes of a batch, or undoes them if one is refused. Adds the former records to {@code formers}, the last change first. */
  private KvReply applyAll(Batch batch, long maxValueBytes, Deque<Former> formers, long revisionBefore) {
    List<KvReply> replies = new ArrayList<>(batch.writes().size());
    for (KeyWrite write : batch.writes()) {
      byte[] key = write.key().utf8();
      Former former = new Former(key, store.get(key));
      KvReply reply = applyOne(write, maxValueBytes);
      switch (reply) {
        case Written _, Deleted _ -> {
          formers.push(former);
          replies.add(reply);
        }
        case ConditionFailed _ -> {
          undo(formers, revisionBefore);
          Versioned kept = store.get(key); // The record before the batch, because the batch's own changes were undone.
          return kept == null ? new ConditionFailed(0, 0, replies.size())
              : new ConditionFailed(kept.version(), kept.revision(), replies.size());
        }
        case Invalid _, TooLarge _, Failed _, SequenceSuperseded _, Unavailable _, OutcomeUnknown _, BatchApplied _, Found _, NotFound _,
            Scanned _ -> {
          undo(formers, revisionBefore);
          return reply;
        }
      }
    }
    return new BatchApplied(replies);
  }

  /** Last change first: a batch may have changed one key several times. */
  private void undo(Deque<Former> formers, long revisionBefore) {
    for (Former former : formers) {
      if (former.record() == null) {
        store.remove(former.key());
      } else {
        store.put(former.key(), former.record());
      }
    }
    revision = revisionBefore;
  }

  /** Sets a record, or deletes it, as another group had it. */
  void restore(CopiedRecord copied) {
    if (copied.version() == 0) {
      store.remove(copied.key().utf8());
    } else {
      store.put(copied.key().utf8(), new Versioned(copied.value(), copied.version(), copied.revision()));
    }
  }

  /** Continues with revisions above this one. */
  void raiseRevision(long other) {
    revision = Math.max(revision, other);
  }

  /** Deletes up to {@code limit} records of the range, without counting this as a change. */
  void deleteSome(KeyRange range, int limit) {
    List<byte[]> keys = new ArrayList<>();
    store.scan(Ranges.utf8(range.start()), (key, _) -> range.contains(key) && keys.add(key) && keys.size() < limit);
    keys.forEach(store::remove);
  }

  boolean isEmpty(KeyRange range) {
    List<byte[]> first = new ArrayList<>(1);
    store.scan(Ranges.utf8(range.start()), (key, _) -> range.contains(key) && !first.add(key));
    return first.isEmpty();
  }

  KvReply get(Get get) {
    Versioned found = store.get(get.key().utf8());
    return found == null ? new NotFound() : new Found(found.value(), found.version(), found.revision());
  }

  /**
   * Reads a page.
   *
   * @param servedUntil the first key that this group does not serve; empty if it serves all keys from the beginning of the page on
   */
  KvReply scan(Scan scan, Optional<byte[]> servedUntil) {
    if (scan.limit() < 1 || scan.limit() > KvLimits.MAX_SCAN_ITEMS) {
      return new Invalid("limit must be from 1 to %d, not %d".formatted(KvLimits.MAX_SCAN_ITEMS, scan.limit()));
    }
    byte[] from = scan.firstKey();
    if (scan.cursor().isPresent() && (ScanCursor.nextKey(scan.cursor().get()).isEmpty() || !inRange(scan, from)
        || Arrays.compareUnsigned(from, scan.firstKeyOfAll()) < 0)) {
      return new Invalid("cursor must come from an earlier page of the same scan");
    }
    Page page = new Page(scan, servedUntil);
    store.scan(from, page::visit);
    return page.toReply();
  }

  private static boolean inRange(Scan scan, byte[] key) {
    byte[] prefix = scan.prefix();
    return key.length >= prefix.length && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length)
        && (scan.end().isEmpty() || Arrays.compareUnsigned(key, scan.end().get()) < 0);
  }

  /** Collects one page. It is limited in items and bytes, but has at least one item if any is left. */
  private static final class Page {
    private final Scan scan;
    private final List<Item> items = new ArrayList<>();
    private long bytes;
    private final Optional<byte[]> servedUntil;
    private Optional<byte[]> next;

    Page(Scan scan, Optional<byte[]> servedUntil) {
      this.scan = scan;
      this.servedUntil = servedUntil;
      // If nothing else ends the page, the scan continues in the group that serves the next keys.
      next = servedUntil.filter(key -> inRange(scan, key));
    }

    boolean visit(byte[] key, Versioned record) {
      if (!inRange(scan, key) || (servedUntil.isPresent() && Arrays.compareUnsigned(key, servedUntil.get()) >= 0)) {
        return false; // In key order, all keys in the range are adjacent, so no later key can be in it.
      }
      bytes += key.length + record.value().length;
      if (items.size() == scan.limit() || (bytes > KvLimits.MAX_PAGE_BYTES && !items.isEmpty())) {
        byte[] last = items.getLast().key().utf8();
        next = Optional.of(Arrays.copyOf(last, last.length + 1)); // With a zero byte appended, it is the next possible key.
        return false;
      }
      items.add(new Item(new Key(key), record.value(), record.version(), record.revision()));
      return true;
    }

    Scanned toReply() {
      return new Scanned(items, next.map(ScanCursor::of));
    }
  }
}
