/**
 * The laws of leases, locks and watches, as their clients see them. {@code scenario.CoordinationStory} feeds them. The law of the group's time is
 * {@code law.RisingTime}.
 */
package io.flotilla.simulation.coordination;
