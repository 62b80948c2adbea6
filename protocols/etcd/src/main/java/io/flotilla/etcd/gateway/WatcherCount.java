package io.flotilla.etcd.gateway;

import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.wire.EtcdError;

/** Limits the watchers of a node. One with long keys counts several times. */
final class WatcherCount {
  private static final int KEY_BYTES_OF_ONE = 256;

  private final int max;
  private long weight;
  private volatile int count;

  WatcherCount(int max) {
    this.max = max;
  }

  /** Any thread may call this. */
  int count() {
    return count;
  }

  void add(KeySpan keys) {
    EtcdError.TOO_MANY_REQUESTS.unless(weight + weightOf(keys) <= max);
    change(keys, 1);
  }

  void remove(KeySpan keys) {
    change(keys, -1);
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
