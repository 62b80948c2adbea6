package io.flotilla.etcd.socket;

import io.flotilla.net.Quota;
import io.flotilla.port.Link;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the connections that new ones cannot displace. The port accepts a few more than these, so that clients cannot
 * lock probes out. Thread-safe.
 */
final class Places {
  static final String SETTING = "flotilla.etcd.max-connections";

  private static final Logger LOG = LoggerFactory.getLogger(EtcdPort.class);

  private final Quota quota;
  private int taken;

  /** The port's {@code ConnectionLimit} frees the quota's room when connections close. */
  Places(Quota quota) {
    this.quota = quota;
  }

  synchronized boolean areTaken() {
    return taken >= quota.limit();
  }

  /** Gives the connection a place until it closes, if one is free. Call it on the connection's thread. */
  void maybeGiveTo(Peer peer) {
    if (!peer.hasPlace && tryTake()) {
      peer.hasPlace = true;
      peer.link.keepPlace();
      var _ = peer.link.closed().thenRun(this::release);
    }
  }

  private synchronized boolean tryTake() {
    boolean hasRoom = quota.tryHold(taken + 1L);
    if (hasRoom) {
      taken++;
    }
    return hasRoom;
  }

  private synchronized void release() {
    taken--;
  }

  /** Closes a connection that is not a probe's, so that its client tries another node. */
  void turnAway(Link link) {
    LOG.warn("The limit of {} connections is reached ({}), so new ones serve only probes", quota.limit(), SETTING);
    link.closeSoon();
  }
}
