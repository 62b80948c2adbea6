/**
 * Starts, runs and stops one node.
 *
 * <p>Start at {@link io.flotilla.node.NodeMain}. It first reads and checks the configuration, {@link io.flotilla.node.NodeSettings},
 * from the arguments, the {@link io.flotilla.node.Variables} and the {@code ConfigFile}.
 * Then it starts a {@link io.flotilla.node.RunningNode}, as an embedded node does.
 * {@link io.flotilla.node.NodeGuardian} is the root actor, and this node's replicas are its children. {@code NodeWiring} puts the rest
 * together: the {@link io.flotilla.cluster.node.NodeCore} on a {@code ProcessPlatform}, each {@link io.flotilla.node.ServiceFrontend}, and the REST API.
 *
 * <p>Rules: if a setting cannot work, the node does not start, and one line names the setting. Raft starts without waiting for the Pekko
 * cluster or the registry.
 */
package io.flotilla.node;
