/**
 * Leases, locks and watches for programs. Start at {@link io.flotilla.kv.coordination.CoordinationClient}. This package only renews, waits and
 * repeats. The rules are in the state machine: {@code store.Leases}, {@code store.Locks} and {@code store.History}.
 */
package io.flotilla.kv.coordination;
