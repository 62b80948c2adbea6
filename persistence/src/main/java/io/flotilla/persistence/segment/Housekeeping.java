package io.flotilla.persistence.segment;

import io.flotilla.persistence.CompactionStep;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Frees the space of deleted events. A segment without live events is dropped. But one event of a quiet group would keep a whole
 * file, so the live events of the oldest segment can move to the lower tier. Only the oldest, because moved events must come before
 * all others. Not thread-safe.
 */
final class Housekeeping {
  /** The writes wait for a step, so it is small. */
  private static final int STEP_BYTES = 1 << 20;
  /** Moving a segment that has less live data than this part costs next to nothing. */
  private static final int FEW_LIVE_PART = 16;
  /** A reclaim leaves this part of garbage. Otherwise a little of it could make it move a large log. */
  private static final int TOLERATED_PART = 8;

  private final SegmentFiles files;
  private final LowerTier lower;
  private final EventIndex index;
  private final Segments segments;
  private final int maxIndexSize;

  Housekeeping(SegmentScan scan, LowerTier lower, Segments segments, int maxIndexSize) {
    this.files = scan.files;
    this.lower = lower;
    this.index = scan.index;
    this.segments = segments;
    this.maxIndexSize = maxIndexSize;
  }

  /** See {@link SegmentLog#tidy}. */
  CompactionStep step(SegmentLog.Aim aim, LongSupplier roomBytes) {
    segments.dropDead();
    segments.release(aim == SegmentLog.Aim.SPEED);
    List<Segment> listed = segments.listed();
    if (listed.isEmpty() || listed.getFirst().isOpen() || !isMoveDue(listed, aim)) {
      return CompactionStep.FINISHED;
    }
    List<EventIndex.Section> sections = index.beginningsIn(oldestOf(listed), STEP_BYTES);
    long bytes = sections.stream().flatMap(section -> section.stretches().stream()).mapToLong(Stretch::ownBytes).sum();
    if (roomBytes.getAsLong() < 2 * bytes) { // The lower tier writes them to its log, and then to a table.
      return CompactionStep.LACKED_ROOM;
    }
    return maybeMove(sections) ? CompactionStep.UNFINISHED : CompactionStep.FINISHED;
  }

  /** A busy group deletes its events before any of these holds, so they are written only once. */
  private boolean isMoveDue(List<Segment> listed, SegmentLog.Aim aim) {
    long fileBytes = 0;
    long garbageBytes = 0;
    for (Segment segment : listed) {
      if (!segment.isOpen()) {
        fileBytes += segment.fileBytes;
        garbageBytes += segment.fileBytes - segment.liveBytes;
      }
    }
    return hasFewLiveBytes(listed.getFirst())
        || garbageBytes > fileBytes / (aim == SegmentLog.Aim.RECLAIM ? TOLERATED_PART : 2)
        || index.size() > maxIndexSize;
  }

  private static boolean hasFewLiveBytes(Segment segment) {
    return segment.liveBytes <= segment.fileBytes / FEW_LIVE_PART;
  }

  /** The oldest segment, and the nearly empty ones that follow it. So they share the step's sync. */
  private static Set<Segment> oldestOf(List<Segment> listed) {
    Set<Segment> oldest = new HashSet<>(Set.of(listed.getFirst()));
    listed.stream().skip(1).takeWhile(segment -> !segment.isOpen() && hasFewLiveBytes(segment)).forEach(oldest::add);
    return oldest;
  }

  /** The floor excludes deleted events. Otherwise they would return, because the lower tier never deletes a range twice. */
  private boolean maybeMove(List<EventIndex.Section> sections) {
    List<EventWrite> writes = new ArrayList<>();
    for (EventIndex.Section section : sections) {
      List<SerializedEvent> events = new ArrayList<>();
      try {
        new EventReader(files, section, 1, Long.MAX_VALUE).forEach(events::add);
      } catch (UncheckedIOException failure) { // Such as the open-file limit. Nothing was changed, so a later step tries again.
        segments.warn(failure);
        return false;
      }
      writes.add(new EventWrite(section.persistenceId(), events));
    }
    lower.take(writes);
    writes.forEach(write -> index.forgetUpTo(write.persistenceId(), write.lastSequenceNr()));
    return true;
  }
}
