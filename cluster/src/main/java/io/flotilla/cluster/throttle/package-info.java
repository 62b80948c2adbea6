/**
 * Admission control (decision 0130). The router, the log and the event loops serve in the order of arrival, so their queues must
 * stay short. The excess waits at the port, where its user is known.
 *
 * <p>Start with {@link io.flotilla.cluster.throttle.Throttle}. A port describes each request as a {@code Demand}, and gets a
 * {@code Ticket}. Tickets queue in the {@code Flow} of their user, and {@code WriteWindow} decides how much may be in flight.
 * {@code Throttles} has those of a node's ports, and counts the waits. Nothing here sends a message or blocks.
 */
package io.flotilla.cluster.throttle;
