package io.flotilla.kv.store;

import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvReply.BatchApplied;
import io.flotilla.kv.KvReply.ConditionFailed;
import io.flotilla.kv.KvReply.Deleted;
import io.flotilla.kv.KvReply.Found;
import io.flotilla.kv.KvReply.Item;
import io.flotilla.kv.KvReply.NotFound;
import io.flotilla.kv.KvReply.TooLarge;
import io.flotilla.kv.KvReply.Written;
import io.flotilla.kv.KvRequest.Append;
import io.flotilla.kv.KvRequest.Batch;
import io.flotilla.kv.KvRequest.Condition;
import io.flotilla.kv.KvRequest.Delete;
import io.flotilla.kv.KvRequest.DeleteRange;
import io.flotilla.kv.KvRequest.Get;
import io.flotilla.kv.KvRequest.KeyWrite;
import io.flotilla.kv.KvRequest.Put;
import io.flotilla.kv.KvRequest.Scan;
import io.flotilla.kv.KvRequest.Write;
import io.flotilla.kv.RangeDeleted;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** A slow but obvious version of the store: a batch copies all records, and a scan checks all records. */
final class ObviousModel {
  private TreeMap<Key, Versioned> records = new TreeMap<>();
  private long revision;
  private long nextRevision;

  KvReply apply(Write write, long maxValueBytes) {
    nextRevision = revision + 1;
    return write instanceof Batch batch ? applyBatch(batch, maxValueBytes) : applyOne((KeyWrite) write, maxValueBytes);
  }

  private KvReply applyBatch(Batch batch, long maxValueBytes) {
    TreeMap<Key, Versioned> before = new TreeMap<>(records);
    long revisionBefore = revision;
    List<KvReply> replies = new ArrayList<>();
    for (KeyWrite write : batch.operations().stream().map(KeyWrite.class::cast).toList()) {
      KvReply reply = applyOne(write, maxValueBytes);
      if (!(reply instanceof Written || reply instanceof Deleted)) {
        records = before;
        revision = revisionBefore;
        return reply instanceof ConditionFailed ? failed(records.get(write.key()), replies.size()) : reply;
      }
      replies.add(reply);
    }
    long bytes = batch.keys().stream().distinct().filter(records::containsKey).mapToLong(key -> records.get(key).value().length).sum();
    if (bytes > maxValueBytes) {
      records = before;
      revision = revisionBefore;
      return new TooLarge(bytes, maxValueBytes);
    }
    return new BatchApplied(true, replies);
  }

  private KvReply applyOne(KeyWrite write, long maxValueBytes) {
    Versioned current = records.get(write.key());
    long version = current == null ? 0 : current.version();
    boolean holds = switch (write.condition()) {
      case Condition.Always _ -> true;
      case Condition.VersionIs(long wanted) -> version == wanted;
      case Condition.RevisionIs(long wanted) -> current != null && current.revision() == wanted;
      case Condition.Absent _ -> current == null;
    };
    if (!holds) {
      return failed(current, 0);
    }
    if (write instanceof Delete) {
      boolean deleted = records.remove(write.key()) != null;
      revision = deleted ? nextRevision : revision;
      return new Deleted(deleted, revision);
    }
    ByteArrayOutputStream value = new ByteArrayOutputStream();
    if (write instanceof Append && current != null) {
      value.writeBytes(current.value());
    }
    value.writeBytes(write instanceof Append append ? append.suffix() : ((Put) write).value());
    if (value.size() > maxValueBytes) {
      return new TooLarge(value.size(), maxValueBytes);
    }
    revision = nextRevision;
    records.put(write.key(), new Versioned(value.toByteArray(), version + 1, revision, 0, Optional.empty()));
    return new Written(version + 1, revision, value.size());
  }

  RangeDeleted delete(DeleteRange deletion) {
    List<Key> keys = records.keySet().stream().filter(key -> deletion.range().contains(key.utf8())).toList();
    int deleted = Math.min(keys.size(), deletion.limit());
    keys.subList(0, deleted).forEach(records::remove);
    revision += deleted > 0 ? 1 : 0;
    return new RangeDeleted(deleted, Optional.of(deletion.range()).filter(_ -> deleted < keys.size()), revision);
  }

  private static ConditionFailed failed(Versioned current, int write) {
    return current == null ? new ConditionFailed(0, 0, write) : new ConditionFailed(current.version(), current.revision(), write);
  }

  KvReply get(Get get) {
    Versioned found = records.get(get.key());
    return found == null ? new NotFound() : new Found(found.value(), found.version(), found.revision());
  }

  /** The items of all pages of a scan. */
  List<Item> scanAll(Scan scan) {
    List<Item> items = new ArrayList<>();
    records.forEach((key, record) -> {
      byte[] utf8 = key.utf8();
      boolean hasPrefix = utf8.length >= scan.prefix().length
          && Arrays.equals(Arrays.copyOf(utf8, scan.prefix().length), scan.prefix());
      boolean inRange = scan.start().map(start -> Arrays.compareUnsigned(utf8, start) >= 0).orElse(true)
          && scan.end().map(end -> Arrays.compareUnsigned(utf8, end) < 0).orElse(true);
      if (hasPrefix && inRange) {
        items.add(new Item(key, record.value(), record.version(), record.revision()));
      }
    });
    return items;
  }
}
