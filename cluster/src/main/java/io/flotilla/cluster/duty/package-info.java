/**
 * Work that runs on the node that leads a group. {@link io.flotilla.cluster.duty.Duties} starts and stops it, and
 * {@link io.flotilla.cluster.duty.Rounds} is the actor for periodic work. An actor with its own messages uses its
 * {@link io.flotilla.cluster.duty.RoundTimer}.
 */
package io.flotilla.cluster.duty;
