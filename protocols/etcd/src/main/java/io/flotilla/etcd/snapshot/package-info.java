/**
 * etcd's snapshot files. Start at {@link io.flotilla.etcd.snapshot.SnapshotWriter} and
 * {@link io.flotilla.etcd.snapshot.SnapshotReader}.
 *
 * <p>A snapshot is a database of bbolt, followed by its SHA-256. {@code Bolt} describes the pages, and {@code BoltWriter}
 * and {@code BoltReader} know nothing else. {@code Buckets} describes what etcd keeps in them.
 *
 * <p>etcd orders its records by revision, and Flotilla's backups order them by key. So both directions pass through a
 * {@code SortedSpool} on disk.
 */
package io.flotilla.etcd.snapshot;
