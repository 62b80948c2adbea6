/**
 * Checks whether a history of client operations is linearizable. Start with
 * {@link io.flotilla.simulation.linearizability.LinearizabilityChecker}. Then read {@link io.flotilla.simulation.linearizability.Operation},
 * what a client saw, and {@link io.flotilla.simulation.linearizability.Register}, the specification of one key.
 *
 * <p>Linearizability is local (Herlihy and Wing, "Linearizability: a correctness condition for concurrent objects", theorem 1): a history is
 * linearizable if the history of each key is. So keys are checked one by one, which keeps the search small.
 */
package io.flotilla.simulation.linearizability;
