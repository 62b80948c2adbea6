/**
 * Checks that a history of transactions is strictly serializable. Start at {@link io.flotilla.simulation.serializability.SerializabilityChecker}.
 * The package depends on nothing else in Flotilla, so it fits any state machine that can append to lists and read them.
 *
 * <p>To record a history, let each key hold a list. Let clients append unique elements and read whole lists, and record each transaction as a
 * {@code ListTransaction}. Read all lists at the end, and call {@code SerializabilityChecker.check(history, finalLists)}. It reports lost,
 * duplicated and partial writes, and dependency cycles. {@code ListHistory} shows how the store's tests record their histories.
 */
package io.flotilla.simulation.serializability;
