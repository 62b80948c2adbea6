/** Scenarios of leases, locks and watches. */
package io.flotilla.simulation.scenario.coordination;
