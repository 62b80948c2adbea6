/**
 * The state machine of etcd's keys. Start at {@link io.flotilla.etcd.store.EtcdMachine}.
 *
 * <p>Each change has a {@code Position}, and is never rewritten. {@code Versions} keeps the changes as rows that can
 * spill to disk, and {@code Rows} has their format. {@code ChangeReader} reads them in their order, and
 * {@code NewestVersions} caches each key's latest one. {@code KeySpace} adds the revision and the {@code Leases}.
 * {@code Execution} runs one transaction on it. {@code ScanPage} and {@code ChangePage} each answer one query.
 * {@code Compaction} decides when old versions are swept, and {@code Loader} takes an import.
 *
 * <p>Rules: this package uses no Pekko, clock or random source. The reply to a write has no values, so {@code Sessions}
 * can remember it. The work of each command and query is bounded.
 */
package io.flotilla.etcd.store;
