/**
 * Simulates MapReduce: the real coordinators, workers and state machine on a simulated group, with simulated tasks. Start with
 * {@link io.flotilla.simulation.mapreduce.MapReduceSimulation}.
 */
package io.flotilla.simulation.mapreduce;
