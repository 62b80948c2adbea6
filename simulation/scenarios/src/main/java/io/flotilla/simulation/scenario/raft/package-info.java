/** Scenarios of one Raft group. {@code RaftPersistenceScenarios} is an example. */
package io.flotilla.simulation.scenario.raft;
