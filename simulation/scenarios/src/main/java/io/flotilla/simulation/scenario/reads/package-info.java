/**
 * Reads and writes at a node's own replica. {@link io.flotilla.simulation.scenario.reads.Routers} gives each node of one group its real
 * router, and checks all answers. The scenarios and the swarm build on it.
 */
package io.flotilla.simulation.scenario.reads;
