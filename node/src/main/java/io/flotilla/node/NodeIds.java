package io.flotilla.node;

import io.flotilla.cluster.registry.Registry;
import io.flotilla.raft.PeerId;

/** The rules for the ids of nodes, for the command line, which uses no class of the cluster or of Raft. */
public final class NodeIds {
  /** Completes "must be …". */
  public static final String RULE = Registry.NODE_ID_RULE;
  public static final String WITNESS_SUFFIX = PeerId.WITNESS_SUFFIX;

  private NodeIds() {}

  public static boolean isValid(String id) {
    return Registry.isValidNodeId(id);
  }

  public static boolean isWitness(String id) {
    return PeerId.isWitness(id);
  }
}
