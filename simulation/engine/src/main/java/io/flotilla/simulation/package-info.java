/**
 * Deterministic simulation (as in FoundationDB and TigerBeetle): runs whole clusters of the real actors in one thread and in virtual time. A
 * seed decides all faults, so every run can be repeated. Start with {@link io.flotilla.simulation.Simulation}, a Raft group with any state
 * machine. Then read {@link io.flotilla.simulation.world}, with nodes, network and disks, and {@link io.flotilla.simulation.kernel}, which runs
 * Pekko in virtual time. The scenarios are in {@link io.flotilla.simulation.scenario}.
 *
 * <p>Rules: no code here waits in real time or reads a real clock. All random numbers come from {@link io.flotilla.simulation.world.World}.
 * Collections whose order can affect a run must be ordered.
 */
package io.flotilla.simulation;
