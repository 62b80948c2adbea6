/**
 * The commands for keys, leases, locks and watches. Start at {@code KvCommand}.
 */
package io.flotilla.cli.store;
