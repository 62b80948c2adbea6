package io.flotilla.etcd.gateway;

import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.net.Allowance;
import io.flotilla.port.budget.Holdings;
import io.flotilla.traffic.Tenant;

/** Limits the watchers of a node, and gives each user a fair part of them. One with long keys counts several times. */
final class WatcherCount {
  private static final String SETTING = "flotilla.etcd.max-watchers";
  private static final int KEY_BYTES_OF_ONE = 256;

  static final EtcdError TOO_MANY = EtcdError.overloaded("the node has too many watchers", SETTING);

  /** The watchers of one call. */
  final class OfStream {
    private final Tenant tenant;
    private final Holdings.Holding holding;
    private long ownWeight;

    private OfStream(Tenant tenant, Runnable endOne) {
      this.tenant = tenant;
      holding = holdings.newHolding(() -> true, endOne);
    }

    void add(KeySpan keys) {
      while (!allowance.tryHold(weight + weightOf(keys))) {
        TOO_MANY.unless(holdings.maybeDisplaceFor(tenant, weightOf(keys)));
      }
      change(keys, 1);
    }

    void remove(KeySpan keys) {
      change(keys, -1);
      var _ = allowance.holdUpTo(weight);
    }

    private void change(KeySpan keys, int watchers) {
      int before = count;
      count = before + watchers;
      weight += watchers * weightOf(keys);
      ownWeight += watchers * weightOf(keys);
      holding.set(tenant, ownWeight);
    }
  }

  private final Allowance allowance;
  private final Holdings holdings = new Holdings(SETTING);
  private long weight;
  private volatile int count;

  WatcherCount(Allowance allowance) {
    this.allowance = allowance;
    var _ = allowance.holdUpTo(0); // After a restart of the node, the earlier watchers are gone.
  }

  /** Any thread may call this. */
  int count() {
    return count;
  }

  /** {@code endOne} must remove one of the stream's watchers, whose place another user gets. */
  OfStream newStream(Tenant tenant, Runnable endOne) {
    return new OfStream(tenant, endOne);
  }

  private static long weightOf(KeySpan keys) {
    return 1 + keys.sizeBytes() / KEY_BYTES_OF_ONE;
  }
}
