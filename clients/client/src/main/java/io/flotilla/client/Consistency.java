package io.flotilla.client;

import java.util.Locale;

/** Which writes a read sees. */
public enum Consistency {
  /** Every write that was acknowledged before the read began. This is the default. */
  LINEARIZABLE,
  /** The same writes, with one round of messages less, but only if the nodes' clocks drift less than configured. */
  LEASE,
  /** What one replica has, which may be old. It needs no leader. */
  STALE;

  String parameter() {
    return name().toLowerCase(Locale.ROOT);
  }
}
