/**
 * The commands for keys, leases, locks, watches and registers. Start at {@code KvCommand}.
 */
package io.flotilla.cli.store;
