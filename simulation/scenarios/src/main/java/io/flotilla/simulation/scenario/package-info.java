/**
 * The scenarios. Most families follow the lab suites of the course MIT 6.5840. Start with {@code all.Scenarios}, which
 * lists them all. Then read {@link io.flotilla.simulation.scenario.Scenario} and {@link io.flotilla.simulation.scenario.ScenarioRun}.
 * Each subject has a package with its scenarios, their shared steps (stories), and its swarm of random faults.
 *
 * <p>Differences between this simulation and the suites, in all scenarios:
 * <ul>
 *   <li>Messages to an unreachable peer are lost, and the sender is never notified. No call fails because of this. Callers need their own time
 *       limits.
 *   <li>Positions count only commands. The no-ops of leaders have an index in the log, but no position.
 *   <li>Only messages, disks and pauses take time, not work. So clients that loop as fast as they can in the suites pause some tens of
 *       milliseconds between operations here.
 *   <li>A "Maybe" is {@code OutcomeUnknown}. Sessions number the writes, so it means that a time limit has passed, not that a request was
 *       repeated.
 *   <li>Memory bounds apply to the size that the state machine reports and to the disks, because all nodes share one heap.
 * </ul>
 * Bounds that depend on the suites' encoding, or on how the suites wait, are derived again where they are defined.
 */
package io.flotilla.simulation.scenario;
