/** Scenarios of the store in one group, with its clients. {@code KvServerScenarios} is an example. */
package io.flotilla.simulation.scenario.kv;
