/**
 * Reads the data folders of format 1, and changes nothing in them. Start with
 * {@link io.flotilla.convert.format1.OldCluster}, which turns them into an image.
 *
 * <p>{@code OldNode} is one folder, and {@code OldReplica} a Raft log in it. {@code Election} chooses a replica of each
 * group. {@code OldRegistry} and {@code OldStore} apply its log, the latter with {@code OldCommand} and
 * {@code OldSessions}.
 *
 * <p>The layouts, limits and rules here are those of format 1. They must not follow changes of the product.
 */
package io.flotilla.convert.format1;
