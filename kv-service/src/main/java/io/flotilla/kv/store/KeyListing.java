package io.flotilla.kv.store;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Answers one {@link KvRequest.ListKeys}. It jumps over each folder, so a page costs the same however many keys the folders have. */
final class KeyListing {
  private final Store store;
  private final KvRequest.ListKeys request;
  private final int prefixLength;
  private final ScanPage<KvReply.Listing> page;
  private Optional<byte[]> next;
  private long examinedBytes;

  KeyListing(Store store, KvRequest.ListKeys request) {
    this.store = store;
    this.request = request;
    prefixLength = new String(request.scan().prefix(), StandardCharsets.UTF_8).length();
    page = new ScanPage<>(request.scan(), store.ranges);
    next = Optional.of(request.firstKey());
  }

  KvReply read() {
    while (next.isPresent()) {
      byte[] from = next.get();
      next = Optional.empty();
      store.records.store().scan(Spans.covering(request.scan()).from(from), (key, record) -> offer(new Key(key), record));
    }
    return new KvReply.Listed(page.items(), page.cursor());
  }

  /** Returns whether the page takes the following record. */
  private boolean offer(Key key, Versioned record) {
    if (examinedBytes >= store.maxWorkBytes()) {
      page.endBefore(key.utf8());
      return false;
    }
    examinedBytes += record.value().length;
    int delimiter = request.delimiter().isEmpty() ? -1 : key.toString().indexOf(request.delimiter(), prefixLength);
    if (delimiter < 0) {
      Optional<byte[]> value = Optional.of(record.value()).filter(_ -> request.withValues());
      return page.offer(key.utf8(),
          new KvReply.ListedKey(key, value, record.value().length, record.version(), record.revision(), record.createdRevision(), record.lease()),
          record.leaseBytes() + value.map(bytes -> bytes.length).orElse(0));
    }
    String folder = key.toString().substring(0, delimiter + request.delimiter().length());
    if (page.offer(key.utf8(), new KvReply.Folder(folder), 0)) {
      next = Optional.of(Spans.of(KeyRange.prefix(folder)).end());
    }
    return false;
  }
}
