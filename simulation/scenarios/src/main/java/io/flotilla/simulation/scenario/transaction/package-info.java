/** Scenarios of transactions over several groups. */
package io.flotilla.simulation.scenario.transaction;
