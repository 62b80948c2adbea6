/**
 * Records that outgrow the heap, for state machines that implement {@link io.flotilla.raft.machine.Spilling}. Start at
 * {@link io.flotilla.raft.machine.layers.LayeredRecords}.
 *
 * <p>The latest changes are a {@code Layer} in memory. A snapshot freezes that layer, and {@code DiskRecords} writes it into the replica's
 * database. {@code MergedScan} reads all layers and the database as one sorted map. A {@code RecordForm} tells them all that they need
 * to know about the type of the records.
 */
package io.flotilla.raft.machine.layers;
