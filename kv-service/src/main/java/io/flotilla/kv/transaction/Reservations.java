package io.flotilla.kv.transaction;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.kv.Check;
import io.flotilla.kv.Claim;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The groups in which a transaction has keys reserved for its next run. A group ends a reservation at the owner's next request. The last
 * run may send none, for example if it only reads one key. Its keys would then block other writers for half a second. Thread-safe.
 */
final class Reservations {
  private final KvClient store;
  private final ClusterDirectory directory;
  private final UUID owner;
  /** One reserved key of each group. */
  private final SortedMap<String, Key> reserved = new TreeMap<>();

  Reservations(KvClient store, ClusterDirectory directory, UUID owner) {
    this.store = store;
    this.directory = directory;
    this.owner = owner;
  }

  /** A failed check reserves the keys of the batch, and any other reply ends the reservations in its groups. Returns the reply. */
  synchronized KvReply onAnswered(KvRequest.Batch batch, KvReply reply) {
    ShardMap shards = directory.latest().shards();
    for (Key key : batch.keys()) {
      reserved.compute(shards.shardOf(key.utf8()).group(), (_, _) -> reply instanceof KvReply.CheckFailed ? key : null);
    }
    return reply;
  }

  /** Sends each group a check that always holds. Does not wait, because a reservation that stays costs others only time. */
  synchronized void end() {
    reserved.values().forEach(key -> store.execute(
        KvRequest.Batch.when(new Check.KeyIs(key, KvRequest.Condition.ALWAYS)), new Claim(owner, Long.MAX_VALUE / 2, false)));
  }
}
