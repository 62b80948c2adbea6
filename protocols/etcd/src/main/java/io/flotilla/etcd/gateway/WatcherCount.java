package io.flotilla.etcd.gateway;

import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.net.Quota;

/** Limits the watchers of a node. One with long keys counts several times. */
final class WatcherCount {
  private static final int KEY_BYTES_OF_ONE = 256;

  private final Quota quota;
  private long weight;
  private volatile int count;

  WatcherCount(Quota quota) {
    this.quota = quota;
    var _ = quota.holdUpTo(0); // After a restart of the node, the earlier watchers are gone.
  }

  /** Any thread may call this. */
  int count() {
    return count;
  }

  void add(KeySpan keys) {
    EtcdError.TOO_MANY_REQUESTS.unless(quota.tryHold(weight + weightOf(keys)));
    change(keys, 1);
  }

  void remove(KeySpan keys) {
    change(keys, -1);
    var _ = quota.holdUpTo(weight);
  }

  private void change(KeySpan keys, int watchers) {
    int before = count;
    count = before + watchers;
    weight += watchers * weightOf(keys);
  }

  private static long weightOf(KeySpan keys) {
    return 1 + keys.sizeBytes() / KEY_BYTES_OF_ONE;
  }
}
