/**
 * The journal's new events, in files that are only appended to and then reused (decision 0129). Start with {@link SegmentLog}.
 * {@link SegmentWriter} appends {@link Frame}s to the open segment. {@link EventIndex} knows where the live events are, and
 * {@link EventReader} reads them. {@link Housekeeping} frees the space of deleted ones.
 *
 * <p>Everything else is in the {@link LowerTier}, which is RocksDB on a node: the deletions, the {@link SegmentList}, and old events.
 * At the start, {@link SegmentScan} reads all segments without changing a file, and {@link Finding} is the table of its verdicts.
 * {@link SegmentFolder} has the real files. Tests replace it and the lower tier, and cut the power at every step.
 *
 * <p>Rules:
 * <ul>
 * <li>For each persistence id, all events of the lower tier come before all events in segments.
 * <li>A segment is listed before its first write, and unlisted before its file is reused or deleted.
 * <li>A process never appends to a segment that another one has begun. So an interrupted write never becomes valid later.
 * </ul>
 */
package io.flotilla.persistence.segment;
