/**
 * Scenarios of records on disk. {@link io.flotilla.simulation.scenario.records.SpillScenarios} has those of one group, and
 * {@link io.flotilla.simulation.scenario.records.ClusterSpillScenarios} those of whole nodes.
 */
package io.flotilla.simulation.scenario.records;
