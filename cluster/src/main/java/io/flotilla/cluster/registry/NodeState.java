package io.flotilla.cluster.registry;

import java.util.Locale;

/** What the planner shall do with a node. */
public enum NodeState {
  /** The node gets its share of the replicas. */
  ACTIVE,
  /** The node keeps its replicas even if it is silent, and gets no new ones. */
  PAUSED,
  /** An operator wants the node to become empty. */
  DRAINING,
  /** The node was silent for too long, or was named in a recovery, so its replicas are replaced. It becomes active when it answers again. */
  LOST,
  /** The node no longer belongs to the cluster. Its entry stays. Otherwise it would join again if its process still runs. */
  REMOVED;

  /** The name in messages and in the REST API. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
