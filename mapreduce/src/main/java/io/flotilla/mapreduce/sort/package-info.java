/**
 * Sorts records in bounded memory (§4.2 of the paper). A {@link io.flotilla.mapreduce.sort.SortBuffer} collects encoded records. If numbers can
 * be merged at once, a {@link io.flotilla.mapreduce.sort.SummingTable} does so. A full buffer is sorted and written to a
 * {@link io.flotilla.mapreduce.sort.SegmentFile}, with one segment for each partition.
 *
 * <p>All sorted records are read through a {@link io.flotilla.mapreduce.sort.RecordCursor}. A {@link io.flotilla.mapreduce.sort.SegmentCursor}
 * reads one segment, and a {@link io.flotilla.mapreduce.sort.MergeCursor} merges several cursors. {@link io.flotilla.mapreduce.sort.Groups}
 * combines records with equal keys.
 *
 * <p>This package does not depend on the scheduler or the network.
 */
package io.flotilla.mapreduce.sort;
