/**
 * Checks that a history of transactions is strictly serializable. Start at {@link io.flotilla.simulation.serializability.SerializabilityChecker}.
 * The package depends on nothing else in Flotilla, so it fits any state machine that can append to lists and read them.
 */
package io.flotilla.simulation.serializability;
