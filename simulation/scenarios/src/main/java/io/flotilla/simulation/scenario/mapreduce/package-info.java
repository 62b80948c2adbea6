/** Scenarios of MapReduce jobs. */
package io.flotilla.simulation.scenario.mapreduce;
