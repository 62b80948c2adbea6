package io.flotilla.kv.store;

import io.flotilla.kv.Key;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.ReverseCursor;
import io.flotilla.raft.machine.layers.MergedScan;
import io.flotilla.raft.machine.layers.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Answers one {@link KvRequest.ReverseScan}. The page has the same limits as a {@link ScanPage}. */
final class ReversePage {
  private final Store store;
  private final KvRequest.ReverseScan request;
  private final List<KvReply.ListedKey> found = new ArrayList<>();
  private long pageBytes;
  private long examinedBytes;
  private boolean isFull;

  ReversePage(Store store, KvRequest.ReverseScan request) {
    this.store = store;
    this.request = request;
  }

  KvReply read() {
    return ScanPage.refusalOf(request.scan(), ReverseCursor.isValidIn(request.scan())).orElseGet(this::readValid);
  }

  private KvReply readValid() {
    Span rest = Spans.covering(request);
    Span served = rest.from(store.ranges.servedFrom(request.firstKey()));
    store.records.store().scan(served, MergedScan.Direction.DOWN, this::offer);
    // If nothing else ends the page, the scan continues in the group that serves the earlier keys.
    Optional<byte[]> nextEnd = isFull ? Optional.of(found.getLast().key().utf8())
        : rest.without(served).stream().findFirst().map(Span::end);
    Optional<String> cursor = nextEnd.map(ReverseCursor::of);
    return request.withValues()
        ? new KvReply.Scanned(found.stream().map(ReversePage::itemOf).toList(), cursor, store.revisions.latest())
        : new KvReply.Listed(List.copyOf(found), cursor);
  }

  private boolean offer(byte[] key, Versioned record) {
    int length = record.value().length;
    pageBytes += key.length + (request.withValues() ? length : record.leaseBytes());
    examinedBytes += length;
    boolean isTooLarge = pageBytes > KvLimits.MAX_PAGE_BYTES || examinedBytes > store.maxWorkBytes();
    isFull = found.size() == request.scan().limit() || (isTooLarge && !found.isEmpty());
    Optional<byte[]> value = request.withValues() ? Optional.of(record.value()) : Optional.empty();
    return !isFull && found.add(new KvReply.ListedKey(new Key(key), value, length, record.version(), record.revision(),
        record.createdRevision(), record.lease()));
  }

  private static KvReply.Item itemOf(KvReply.ListedKey listed) {
    return new KvReply.Item(listed.key(), listed.value().orElseThrow(), listed.version(), listed.revision());
  }
}
