package io.flotilla.persistence.segment;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The life of the files: a segment is begun, sealed and dropped, and its file is then a spare. Not thread-safe. */
final class Segments {
  private static final Logger LOG = LoggerFactory.getLogger(Segments.class);
  /** A group deletes about 64 MiB of log at a time, which are eight segments of the default size. */
  private static final int MAX_SPARES = 12;
  /** A file may exceed the size of a segment by a batch. A longer one would waste space. */
  private static final int MAX_EXCESS_BYTES = 4 << 20;

  private final SegmentFiles files;
  private final LowerTier lower;
  private final RandomGenerator random;
  private final int segmentBytes;
  private final List<Segment> listed;
  /** No longer listed, but perhaps still pinned. */
  private final List<Segment> dropped = new ArrayList<>();
  private final Deque<Segment> spares = new ArrayDeque<>();
  private long begunCount;
  private long warnedAtCount = -1;

  Segments(SegmentScan scan, LowerTier lower, RandomGenerator random, int segmentBytes) {
    this.files = scan.files;
    this.lower = lower;
    this.random = random;
    this.segmentBytes = segmentBytes;
    this.listed = new ArrayList<>(scan.segments);
    this.begunCount = scan.list.orElse(SegmentList.EMPTY).begunCount();
  }

  /** Oldest first. The caller must not change it. */
  List<Segment> listed() {
    return listed;
  }

  long begunCount() {
    return begunCount;
  }

  /** Lists a new segment. A spare is preferred, because a sync that overwrites a file's blocks writes no metadata. */
  Segment begin() throws IOException {
    begunCount++;
    Optional<Segment> spare = Optional.ofNullable(spares.pollFirst());
    if (spare.isEmpty()) {
      create(begunCount);
    }
    long fileNumber = spare.map(former -> former.fileNumber).orElse(begunCount);
    listed.add(new Segment(new SegmentList.Entry(fileNumber, random.nextLong(), Optional.empty()), files.sizeOf(fileNumber)));
    saveList();
    return listed.getLast();
  }

  /** Otherwise a power failure could leave a listed segment without a file. */
  private void create(long fileNumber) throws IOException {
    files.create(fileNumber);
    try (SegmentFiles.Output output = files.open(fileNumber)) {
      output.sync();
    }
    files.syncNames();
  }

  void saveList() {
    lower.save(new SegmentList(begunCount, listed.stream().map(Segment::entry).toList()));
  }

  /** Unlists the sealed segments without live events. */
  void dropDead() {
    List<Segment> dead = listed.stream().filter(segment -> !segment.isOpen() && segment.liveBytes == 0).toList();
    if (!dead.isEmpty()) {
      listed.removeAll(dead);
      saveList();
      dropped.addAll(dead);
    }
  }

  /** Reuses or deletes the dropped files that no reader needs. After a failure, the next call tries again. */
  void release(boolean keepsSpares) {
    if (!keepsSpares) {
      dropped.addAll(spares);
      spares.clear();
    }
    for (Segment segment : List.copyOf(dropped)) {
      if (segment.pins.get() == 0 && maybeRelease(segment, keepsSpares && spares.size() < MAX_SPARES)) {
        dropped.remove(segment);
      }
    }
  }

  private boolean maybeRelease(Segment segment, boolean isSpareWanted) {
    try {
      if (isSpareWanted && isReusable(segment)) {
        spares.add(segment);
      } else {
        files.delete(segment.fileNumber);
      }
      return true;
    } catch (IOException failure) {
      warn(failure);
      return false;
    }
  }

  /** Once for each segment, because the work is tried several times per second. */
  void warn(Exception failure) {
    if (warnedAtCount != begunCount) {
      warnedAtCount = begunCount;
      LOG.warn("Cannot free the space of deleted events, and will try again: {}", failure.toString());
    }
  }

  private boolean isReusable(Segment segment) throws IOException {
    return segment.fileBytes <= (long) segmentBytes + MAX_EXCESS_BYTES && !files.hasOtherLinks(segment.fileNumber);
  }
}
