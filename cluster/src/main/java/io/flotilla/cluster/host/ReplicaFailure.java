package io.flotilla.cluster.host;

/**
 * Why a replica does not run on this node.
 *
 * @param needsRepair whether its data is lost or damaged. It then stays down until an operator repairs the node
 */
public record ReplicaFailure(String reason, boolean needsRepair) {}
