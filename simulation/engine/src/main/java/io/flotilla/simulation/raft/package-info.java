/** Observes everything that the replicas of a Raft group do in a {@link io.flotilla.simulation.Simulation}. */
package io.flotilla.simulation.raft;
