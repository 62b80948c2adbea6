/**
 * Backs up a cluster with all services, and restores it into another. Start with {@code RestoreSwarm}. The work is that of
 * the real commands: {@code SimulatedCommand} and {@code SimulatedCalls} only replace their process and HTTP. A {@code Ledger}
 * writes to the {@code Shelf} of each service, and knows all states that it had. {@code ChangedValues} uses the same
 * cluster for the consistency check.
 */
package io.flotilla.simulation.scenario.restore;
