/**
 * Jobs whose code is a command, by the protocol of Hadoop Streaming. Start at {@link io.flotilla.mapreduce.stream.StreamJob}.
 * {@code Scripts} starts the commands of an attempt, and a {@code Script} exchanges lines with one of them. {@code ScriptReports}
 * reads its standard error.
 *
 * <p>All this runs in a child. Nothing here cleans up after a failure, because the node then kills the child's process group.
 */
package io.flotilla.mapreduce.stream;
