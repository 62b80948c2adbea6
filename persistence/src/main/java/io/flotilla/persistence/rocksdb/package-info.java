/**
 * The journal and the snapshot store, on one RocksDB for each node. Start with {@link RocksPersistence}, which exists once in each actor system.
 * {@link RocksJournal} and {@link RocksSnapshotStore} are the Pekko plugins, and only translate. {@link TieredJournal} and {@link SnapshotStore}
 * do the work. A node's new events go to {@linkplain io.flotilla.persistence.segment segments}, and {@link JournalStore} has all others.
 * Writes go through {@link GroupSyncWriter}, which lets them share syncs. Only the content of large snapshots does not: it is added
 * and dropped as whole files.
 *
 * <p>{@link RocksDatabase} owns the native resources. {@link KeyLayout} defines the keys. Pekko Serialization
 * encodes events and snapshots, and {@link Checksum} protects every record. {@link DatabaseCheck} finds damage before the database is opened, and
 * {@link LogFileCheck} and the {@link WrittenMark} distinguish it from a torn tail.
 * {@link Format1Conversion} converts an application's database
 * of the first release, and {@link Format1Database} reads that of a node. {@link StoppedDatabase} reads a node's database for a salvage.
 *
 * <p>A replica with more records than memory has a RocksDB of its own: {@link RocksRecordDatabase}. {@link RocksRecords} opens these, and
 * {@link RecordFolders} says where they are. A snapshot of such a replica is its content and a {@link SnapshotFolder} of hard links,
 * with its {@link SnapshotChecksums}.
 *
 * <p>Rules:
 * <ul>
 * <li>Acknowledged data is durable, unless {@code fsync = never}.
 * <li>Data with a wrong checksum is reported with its place. It is never replayed and never skipped.
 * <li>A folder that is refused stays unchanged.
 * </ul>
 */
package io.flotilla.persistence.rocksdb;
