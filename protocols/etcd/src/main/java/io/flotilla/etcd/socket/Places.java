package io.flotilla.etcd.socket;

import io.flotilla.port.Link;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the connections that new ones cannot displace. The port accepts a few more than these, so that clients cannot
 * lock probes out. Thread-safe.
 */
final class Places {
  static final String SETTING = "flotilla.etcd.max-connections";

  private static final Logger LOG = LoggerFactory.getLogger(EtcdPort.class);

  private final int max;
  private final Semaphore free;

  Places(int max) {
    this.max = max;
    this.free = new Semaphore(max);
  }

  boolean areTaken() {
    return free.availablePermits() == 0;
  }

  /** Gives the connection a place until it closes, if one is free. Call it on the connection's thread. */
  void maybeGiveTo(Peer peer) {
    if (!peer.hasPlace && free.tryAcquire()) {
      peer.hasPlace = true;
      peer.link.keepPlace();
      var _ = peer.link.closed().thenRun(free::release);
    }
  }

  /** Closes a connection that is not a probe's, so that its client tries another node. */
  void turnAway(Link link) {
    LOG.warn("The limit of {} connections is reached ({}), so new ones serve only probes", max, SETTING);
    link.closeSoon();
  }
}
