/** Simulates whole nodes: the registry and the nodes that follow it. Start with {@link io.flotilla.simulation.cluster.ClusterSimulation}. */
package io.flotilla.simulation.cluster;
