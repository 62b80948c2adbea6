/**
 * Reads the data folders of format 1, and changes nothing in them. Start with
 * {@link io.flotilla.convert.format1.OldCluster}, which turns them into an image.
 *
 * <p>{@code OldNode} is one folder, {@code OldDatabase} its journal and snapshots, and {@code OldReplica} the Raft log
 * in them. {@code Election} chooses a replica of each group. {@code OldRegistry} and {@code OldStore} apply its log,
 * the latter with {@code OldCommand} and {@code OldSessions}.
 *
 * <p>The layouts, limits and rules here are those of format 1. They must not follow changes of the product.
 */
package io.flotilla.convert.format1;
