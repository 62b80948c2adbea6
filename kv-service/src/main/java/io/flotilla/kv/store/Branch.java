package io.flotilla.kv.store;

import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.LeaseId;
import java.time.Duration;
import java.util.SortedMap;

/**
 * A branch of a batch that was tried, but is not applied yet.
 *
 * @param records the new records. Their version is 0 if the key is deleted
 * @param newLeases the TTLs of the leases that the branch creates
 */
record Branch(KvReply reply, SortedMap<Key, Versioned> records, SortedMap<LeaseId, Duration> newLeases) {
  long sizeBytes() {
    return sizeOf(reply) + records.values().stream().mapToLong(record -> TreeStore.RECORD_OVERHEAD_BYTES + record.value().length).sum();
  }

  static long sizeOf(KvReply reply) {
    return reply instanceof KvReply.BatchApplied applied ? applied.readBytes() + applied.replies().size() * TreeStore.RECORD_OVERHEAD_BYTES : 0;
  }
}
