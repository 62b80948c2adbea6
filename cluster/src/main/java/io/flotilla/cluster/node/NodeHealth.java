package io.flotilla.cluster.node;

import io.flotilla.raft.actor.Watchdog;

/** The health of a node. */
public final class NodeHealth {
  private NodeHealth() {}

  /** A service adds its own disk to the watchdog. */
  public static Watchdog watchdogOf(NodeContext node) {
    return node.watchdog();
  }
}
