package io.flotilla.cli.etcd;

import io.flotilla.backup.restore.Upload;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.store.Saved;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;

/** Reads the leases of an etcd, and its keys as of one revision. */
final class RunningEtcd implements Upload.Source<Saved> {
  /** As a key it is the lowest one, and as the end of a range it means no end. */
  private static final byte[] ZERO = {0};
  /** etcd builds each page in its memory. The size of the next values is unknown, so a page grows only step by step. */
  private static final int PAGE_BYTES = 4 << 20;
  private static final int FIRST_PAGE_KEYS = 16;
  private static final int MAX_PAGE_KEYS = 1024;

  private final JsonGateway etcd;
  private final long revision;
  private final long keys;
  private final List<Long> allLeaseIds;
  private final Deque<Long> leaseIds = new ArrayDeque<>();
  private final Deque<Saved> page = new ArrayDeque<>();
  private Optional<byte[]> nextKey = Optional.of(ZERO);
  private long pageKeys = FIRST_PAGE_KEYS;

  RunningEtcd(JsonGateway etcd) throws IOException {
    this.etcd = etcd;
    JsonNode all = countAll();
    revision = revisionOf(all);
    keys = all.path("count").asLong();
    allLeaseIds = etcd.call("lease/leases", Map.of()).path("leases").valueStream().map(lease -> lease.path("ID").asLong()).toList();
    leaseIds.addAll(allLeaseIds);
  }

  /** After the last item, makes {@link #next} start again. The keys are those of the same revision. */
  void rewind() {
    leaseIds.addAll(allLeaseIds);
    nextKey = Optional.of(ZERO);
    pageKeys = FIRST_PAGE_KEYS;
  }

  private JsonNode countAll() throws IOException {
    return etcd.call("kv/range", Map.of("key", ZERO, "range_end", ZERO, "count_only", true));
  }

  private static long revisionOf(JsonNode response) {
    return response.path("header").path("revision").asLong();
  }

  long revision() {
    return revision;
  }

  long keys() {
    return keys;
  }

  @Override
  public Optional<Saved> next() throws IOException {
    while (page.isEmpty() && !leaseIds.isEmpty()) {
      readLease(leaseIds.remove());
    }
    if (page.isEmpty() && nextKey.isPresent()) {
      readKeys(nextKey.get());
    }
    return Optional.ofNullable(page.poll());
  }

  /** A lease may have ended since it was listed. After an election, it may have more time left than its TTL. */
  private void readLease(long id) throws IOException {
    JsonNode lease = etcd.call("lease/timetolive", Map.of("ID", Long.toString(id)));
    long ttlSeconds = lease.path("grantedTTL").asLong();
    if (ttlSeconds > 0) {
      page.add(new Saved.SavedLease(id, ttlSeconds,
          TimeUnit.SECONDS.toMillis(Math.clamp(lease.path("TTL").asLong(), 0, ttlSeconds))));
    }
  }

  private void readKeys(byte[] from) throws IOException {
    JsonNode range = pageFrom(from);
    long bytes = 1;
    nextKey = Optional.empty();
    for (JsonNode kv : range.path("kvs")) {
      Saved.SavedEntry entry =
          new Saved.SavedEntry(bytesOf(kv, "key"), bytesOf(kv, "value"), kv.path("create_revision").asLong(),
          kv.path("mod_revision").asLong(), kv.path("version").asLong(), kv.path("lease").asLong());
      page.add(entry);
      bytes += entry.sizeBytes();
      nextKey = Optional.of(KeySpan.successorOf(entry.key())).filter(_ -> range.path("more").asBoolean());
    }
    pageKeys = Math.clamp(pageKeys * PAGE_BYTES / bytes, 1, Math.min(2 * pageKeys, MAX_PAGE_KEYS));
  }

  /** Large values may follow many small ones. */
  private JsonNode pageFrom(byte[] from) throws IOException {
    while (true) {
      try {
        return etcd.call("kv/range", Map.of("key", from, "range_end", ZERO, "revision", Long.toString(revision), "limit", pageKeys));
      } catch (JsonGateway.ResponseTooLarge tooLarge) {
        if (pageKeys == 1) {
          throw tooLarge;
        }
        pageKeys = pageKeys > FIRST_PAGE_KEYS ? FIRST_PAGE_KEYS : 1;
      }
    }
  }

  private static byte[] bytesOf(JsonNode kv, String name) {
    return kv.has(name) ? kv.get(name).binaryValue() : new byte[0];
  }

  /** Fails if a client has written since the first read. The end of a lease does not count, because it ends here too. */
  void requireUnchanged() throws IOException {
    long latest = revisionOf(countAll());
    if (latest == revision) {
      return;
    }
    Map<String, ?> watch = Map.of("key", ZERO, "range_end", ZERO, "start_revision", Long.toString(revision + 1),
        "prev_kv", true);
    try (JsonParser responses = etcd.open("watch", Map.of("create_request", watch))) {
      for (long seen = revision; seen < latest;) {
        JsonNode result = etcd.next(responses).path("result");
        boolean isUnchanged = !result.path("canceled").asBoolean();
        for (JsonNode event : result.path("events")) {
          isUnchanged &= event.path("type").asString().equals("DELETE")
              && hasEnded(event.path("prev_kv").path("lease").asString("0"));
          seen = event.path("kv").path("mod_revision").asLong();
        }
        if (!isUnchanged) {
          throw etcd.failure("its keys have changed during the import; stop its clients, and rerun the command");
        }
      }
    }
  }

  private boolean hasEnded(String lease) throws IOException {
    return !lease.equals("0") && etcd.call("lease/timetolive", Map.of("ID", lease)).path("TTL").asLong() < 0;
  }
}
