/**
 * A replicated store of files. <b>Stored bytes never change; only names do.</b> A node writes bytes along a chain of nodes, and
 * then one Raft command names them. A byte without a name cannot be read, so every copy may serve reads, as in CRAQ.
 *
 * <p>{@link io.flotilla.files.ObjectStore} has the calls, and {@link io.flotilla.files.FileService} puts a node's parts together.
 * Read the packages in this order: {@code namespace}, {@code platform}, {@code chunk}, {@code node}, {@code stream}, {@code round}.
 */
package io.flotilla.files;
