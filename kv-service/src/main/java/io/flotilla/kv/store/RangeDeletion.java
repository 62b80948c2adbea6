package io.flotilla.kv.store;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.Change;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.RangeDeleted;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Applies one page of a {@link KvRequest.DeleteRange}. It keeps no values, because those from the disk are copies. */
final class RangeDeletion {
  private final Store store;
  private final KvRequest.DeleteRange request;
  private final long upToRevision;
  private final List<Key> keys = new ArrayList<>();
  private long keyBytes;
  private long valueBytes;
  private boolean isFull;

  /** The page ends before the first key that was changed after {@code upToRevision}. */
  RangeDeletion(Store store, KvRequest.DeleteRange request, long upToRevision) {
    this.store = store;
    this.request = request;
    this.upToRevision = upToRevision;
  }

  RangeDeleted execute() {
    // Later records may be an incomplete copy of a shard that another group still serves.
    KeyRange served = store.ranges.served(request.range()).getFirst();
    store.records.store().removeFirst(Spans.covering(served), this::take);
    keys.forEach(key -> store.revisions.add(new Change.Delete(key, Change.Reason.REQUESTED)));
    return new RangeDeleted(keys.size(), restAfter(served), store.revisions.latest());
  }

  private boolean take(byte[] key, Versioned record) {
    keyBytes += key.length;
    valueBytes += record.value().length;
    boolean isTooLarge = keyBytes > KvLimits.MAX_PAGE_BYTES || valueBytes > store.maxWorkBytes();
    boolean isTooNew = record.revision() > upToRevision;
    isFull = isTooNew || keys.size() == request.limit() || (isTooLarge && !keys.isEmpty());
    return !isFull && keys.add(new Key(key));
  }

  /** Within a group, the next page has the same start. So all pages together leave only one cleared span. */
  private Optional<KeyRange> restAfter(KeyRange served) {
    KeyRange range = request.range();
    if (isFull) {
      return Optional.of(range);
    }
    return served.end().equals(range.end()) ? Optional.empty() : Optional.of(new KeyRange(served.end(), range.end()));
  }
}
