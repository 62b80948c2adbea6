/**
 * Repair, drain, balance, scrubbing and the return of space. There is no coordinator: each node compares its files with the namespace,
 * round after round. {@code Task} has the rules as a pure function, and {@link io.flotilla.files.round.ChunkReconciler} runs one task at a
 * time. The {@link io.flotilla.files.round.Scrubber} only finds damage.
 *
 * <p>Every two seconds, a node examines the chunks that have changed. It examines all chunks when the set of nodes changes, and otherwise 50
 * per round on average. For each chunk, the first matching rule applies:
 * <ol>
 *   <li>The chunk has left the namespace: delete the file.
 *   <li>The chunk is open: do nothing, unless a read has found corruption. Then seal the chunk, and rebuild the file.
 *   <li>The node is a member, and its file is missing, corrupt or over a fifth garbage: rebuild the file.
 *   <li>The node is wanted, but not a member: rebuild the file, and send {@code Join} with the epoch that was read before.
 *   <li>The node has a file, but is not a member: send {@code Seal}, and delete the file if the chain in the reply lacks the node.
 * </ol>
 *
 * <p>{@code Seal} raises the epoch, so that an old {@code Join} fails. Otherwise a node could send {@code Join}, crash, restart as a non-member
 * and delete its file. The late {@code Join} would then replace a good copy with a missing one.
 *
 * <p>A repair abandons a bad block only at its second attempt, and only if every member has responded or has been removed from the cluster.
 * Otherwise an unreachable node or a failed read could cost the last good copy.
 */
package io.flotilla.files.round;
