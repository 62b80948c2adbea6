/**
 * Leases, locks and watches for programs. Start at {@link io.flotilla.kv.coordination.CoordinationClient}, the full client of the store. It
 * passes reads and writes to {@code client.RoutedClient}, and adds transactions, leases, locks and watches. This package only renews, waits and
 * repeats. The rules are in the state machine: {@code store.Leases}, {@code store.Locks} and {@code store.History}.
 */
package io.flotilla.kv.coordination;
