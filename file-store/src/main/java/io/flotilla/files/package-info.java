/**
 * A replicated store of files. <b>Stored bytes never change; only names do.</b> A node writes bytes along a chain of nodes, and
 * then one Raft command names them. A byte without a name cannot be read, so every copy may serve reads, as in CRAQ.
 *
 * <p>{@link io.flotilla.files.ObjectStore} has the calls, and {@link io.flotilla.files.FileService} puts a node's parts together.
 * Read the packages in this order: {@code namespace}, {@code platform}, {@code chunk}, {@code node}, {@code stream}, {@code round}.
 *
 * <p><b>A write.</b> The node that receives the request appends the data to one of its open chunks. Small objects share a chunk, and so share
 * its syncs. If a member fails, the writer keeps the confirmed data, and sends the rest to a new chunk. If the writer fails, the namespace
 * seals its chunks after a minute.
 *
 * <p><b>A read</b> is one linearizable query for the object's pieces. The node reads its own file if it is in the chain, and otherwise asks
 * a member.
 *
 * <p><b>Placement.</b> Each chunk has a random seed. A node's score is {@code capacity / -ln(u)}, where {@code u} is a hash of its id and the
 * seed. The wanted nodes are the best three, in as many zones as possible.
 *
 * <p>The simulation runs this code under crashes, partitions and failing disks (decision 0106).
 */
package io.flotilla.files;
