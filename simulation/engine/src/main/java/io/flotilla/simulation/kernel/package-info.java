/**
 * Runs Pekko in virtual time. Start with {@link io.flotilla.simulation.kernel.Kernel}. The file {@code kernel.conf} in this package sets
 * {@link io.flotilla.simulation.kernel.VirtualExecutor} for every dispatcher, and {@link io.flotilla.simulation.kernel.VirtualScheduler} as the
 * scheduler.
 *
 * <p>This package knows nothing of nodes, networks and disks. They are in {@link io.flotilla.simulation.world}, which uses it.
 */
package io.flotilla.simulation.kernel;
