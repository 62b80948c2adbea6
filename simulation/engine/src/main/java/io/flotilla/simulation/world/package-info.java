/**
 * The world of the simulated nodes. Start with {@link io.flotilla.simulation.world.World}. Then read {@link io.flotilla.simulation.world.Node},
 * which starts, crashes and restarts, {@link io.flotilla.simulation.world.Network} and {@link io.flotilla.simulation.world.Disk}. They fail in
 * the same ways as real ones.
 *
 * <p>All random decisions come from the run's seed, and all events go into its {@link io.flotilla.simulation.world.Trace}.
 */
package io.flotilla.simulation.world;
