package io.flotilla.kv.client;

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
 * run may send none, for example if it only reads one key. Its keys would then block other writers for half a second or more. Thread-safe.
 */
final class Reservations {
  private final KvClient store;
  private final ClusterDirectory directory;
  /** One reserved key of each group. */
  private final SortedMap<String, Key> reserved = new TreeMap<>();

  Reservations(KvClient store, ClusterDirectory directory) {
    this.store = store;
    this.directory = directory;
  }

  /** A failed check or a lock reserves the keys of the batch. Any other reply ends the reservations in its groups. */
  synchronized void onAnswered(KvRequest.Batch batch, KvReply reply) {
    boolean reserves = reply instanceof KvReply.CheckFailed || reply.equals(RoutedCall.LOCKED);
    ShardMap shards = directory.latest().shards();
    for (Key key : batch.keys()) {
      reserved.compute(shards.shardOf(key.utf8()).group(), (_, _) -> reserves ? key : null);
    }
  }

  /** Sends each group a check that always holds. Does not wait, because a reservation that stays costs others only time. */
  synchronized void end(UUID owner) {
    reserved.values().forEach(key -> store.execute(
        KvRequest.Batch.when(new Check.KeyIs(key, KvRequest.Condition.ALWAYS)), new Claim(owner, Long.MAX_VALUE / 2, false)));
  }
}
