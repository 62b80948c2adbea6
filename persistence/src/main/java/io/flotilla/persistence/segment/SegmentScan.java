package io.flotilla.persistence.segment;

import io.flotilla.persistence.CorruptedDataException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Reads all segments, and indexes their events. It changes no file. After damage it continues with the next valid frame, so that a
 * salvage gets the rest. Not thread-safe.
 */
public final class SegmentScan {
  /** Beyond the longest segment. */
  private static final int MAX_READ_BYTES = Integer.MAX_VALUE - SegmentFiles.BLOCK_BYTES;

  /**
   * The part of the open segment that is valid, but perhaps not durable. It starts at a block.
   *
   * @param bytes as they were verified. A second read could get others, if the kernel has dropped a page after a failed sync
   */
  record Tail(Segment segment, int start, byte[] bytes) {}

  @FunctionalInterface
  private interface Reading {
    void run() throws IOException;
  }

  final SegmentFiles files;
  final Optional<SegmentList> list;
  final EventIndex index = new EventIndex();
  final List<Segment> segments = new ArrayList<>();
  final Set<Long> unlistedFiles = new HashSet<>();
  final Set<Finding> findings = EnumSet.noneOf(Finding.class);
  /** Empty if all segments are sealed. */
  Optional<Tail> tail = Optional.empty();
  private Optional<String> damage = Optional.empty();

  private SegmentScan(SegmentFiles files, Optional<SegmentList> list) {
    this.files = files;
    this.list = list;
  }

  /**
   * Scans the segments that the lower tier lists.
   *
   * @throws UncheckedIOException the folder cannot be read
   */
  public static SegmentScan of(SegmentFiles files, LowerTier lower) {
    Optional<SegmentList> list = lower.segmentList();
    if (list.isEmpty()) {
      return withoutDatabase(files);
    }
    SegmentScan scan = new SegmentScan(files, list);
    return scan.after(() -> scan.new Pass(lower).run(list.get()));
  }

  /** For a database that does not exist yet, or that has never listed a segment. A file is listed before its first byte is written. */
  public static SegmentScan withoutDatabase(SegmentFiles files) {
    SegmentScan scan = new SegmentScan(files, Optional.empty());
    return scan.after(() -> {
      for (long number : new TreeSet<>(files.numbers())) {
        scan.unlistedFiles.add(number);
        scan.report(files.sizeOf(number) > 0 ? Finding.SEGMENT_WITHOUT_DATABASE : Finding.UNLISTED_FILE, number, 0);
      }
    });
  }

  /**
   * For a salvage that cannot trust the list. Scans each file with the salt of its first frame, or with the listed one if no frame
   * has that salt. A spare does no harm, because its events are below the floor. The result is only for {@link #read}.
   */
  public static SegmentScan ofAllFiles(SegmentFiles files, LowerTier lower) {
    SegmentScan scan = new SegmentScan(files, Optional.empty());
    return scan.after(() -> {
      scan.new Pass(lower).runOnAllFiles(lower.segmentList().orElse(SegmentList.EMPTY));
      scan.index.sort(); // Files are reused, so their numbers do not give their order.
    });
  }

  private SegmentScan after(Reading reading) {
    try {
      reading.run();
      return this;
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read the journal's segments: " + e, e);
    }
  }

  /** Whether the folder has events in segments that the list lacks. */
  public boolean hasUnlistedEvents() {
    return findings.contains(Finding.MARK_OF_UNLISTED_SEGMENT) || findings.contains(Finding.SEGMENT_WITHOUT_DATABASE);
  }

  /** The first damage, with its file and offset. */
  public Optional<String> damage() {
    return damage;
  }

  public void throwIfDamaged() {
    if (damage.isPresent()) {
      throw new CorruptedDataException(damage.get());
    }
  }

  /** For a folder that is only read. */
  public EventReader read(String persistenceId, long fromSequenceNr, long toSequenceNr) {
    return new EventReader(files, index.pin(persistenceId, fromSequenceNr, toSequenceNr), fromSequenceNr, toSequenceNr);
  }

  private void report(Finding finding, long fileNumber, long offset) {
    report(finding, fileNumber, offset, "");
  }

  private void report(Finding finding, long fileNumber, long offset, String detail) {
    findings.add(finding);
    if (finding.verdict == Finding.Verdict.REFUSE && damage.isEmpty()) {
      damage = Optional.of(finding.describe(files.placeOf(fileNumber), offset) + detail);
    }
  }

  /** What is needed only while the files are read. */
  private final class Pass {
    private final LowerTier lower;
    private final Map<String, Long> floors = new HashMap<>();
    private ByteBuffer content = ByteBuffer.allocate(0);
    private int markedBytes;

    Pass(LowerTier lower) {
      this.lower = lower;
    }

    void run(SegmentList listed) throws IOException {
      unlistedFiles.addAll(files.numbers());
      readMark(listed.begunCount());
      for (SegmentList.Entry entry : listed.segments()) {
        if (unlistedFiles.remove(entry.fileNumber())) {
          scan(new Segment(entry, files.sizeOf(entry.fileNumber())));
        } else {
          report(Finding.MISSING_FILE, entry.fileNumber(), 0);
        }
      }
      if (!unlistedFiles.isEmpty()) {
        findings.add(Finding.UNLISTED_FILE);
      }
    }

    void runOnAllFiles(SegmentList listed) throws IOException {
      readMark(listed.begunCount());
      for (long number : files.numbers()) {
        try {
          scan(segmentIn(number, listed.segments().stream().filter(entry -> entry.fileNumber() == number).findFirst()));
        } catch (IOException _) {
          report(Finding.UNREADABLE_FILE, number, 0);
        }
      }
    }

    /** The tag of the frame at offset 0 is the salt. Without a sealed length, the segment ends as an open one does. */
    private Segment segmentIn(long fileNumber, Optional<SegmentList.Entry> listed) throws IOException {
      byte[] tag = new byte[Long.BYTES];
      files.read(fileNumber, false, 0, tag, tag.length);
      Segment tagged = new Segment(new SegmentList.Entry(fileNumber, ByteBuffer.wrap(tag).getLong(), Optional.empty()), files.sizeOf(fileNumber));
      return listed.isEmpty() || isOtherUse(tagged, listed.get()) ? tagged : new Segment(listed.get(), tagged.fileBytes);
    }

    /** Only a valid frame with that salt proves that the list is out of date. Another tag alone may be damage. */
    private boolean isOtherUse(Segment tagged, SegmentList.Entry listed) throws IOException {
      if (tagged.salt == listed.salt()) {
        return false;
      }
      load(tagged, (int) Math.min(tagged.fileBytes, MAX_READ_BYTES));
      return frameAt(0, tagged).isPresent() || nextFrameAfter(0, tagged) < content.limit();
    }

    private void readMark(long begunCount) throws IOException {
      byte[] bytes = files.readMark();
      Optional<SyncMark> found = SyncMark.decode(bytes);
      if (found.isEmpty() && bytes.length > 0) {
        findings.add(Finding.BAD_MARK);
      }
      SyncMark mark = found.orElse(SyncMark.NONE);
      if (mark.begunCount() > begunCount) {
        report(Finding.MARK_OF_UNLISTED_SEGMENT, unlistedFiles.stream().max(Long::compare).orElse(mark.begunCount()), 0);
      }
      markedBytes = mark.begunCount() == begunCount ? mark.syncedBytes() : 0;
    }

    private void scan(Segment segment) {
      segments.add(segment);
      int durableBytes = segment.sealedBytes.orElse(markedBytes);
      if (segment.fileBytes < durableBytes) {
        report(Finding.SHORT_FILE, segment.fileNumber, segment.fileBytes);
      }
      try {
        load(segment, (int) Math.min(segment.fileBytes, segment.sealedBytes.orElse(MAX_READ_BYTES)));
      } catch (IOException failure) {
        report(Finding.UNREADABLE_FILE, segment.fileNumber, 0, " (%s)".formatted(failure.getMessage()));
        return;
      }
      int end = indexFrames(segment, 0);
      while (isDamagedAt(end, segment, durableBytes)) {
        int next = nextFrameAfter(end, segment);
        if (next == content.limit()) {
          break;
        }
        // As another segment, so that no stretch spans the damage.
        end = indexFrames(new Segment(segment.entry(), segment.fileBytes), next);
      }
      if (segment.isOpen()) {
        onEndOfOpen(segment, end);
      }
    }

    private void load(Segment segment, int length) throws IOException {
      content = content.capacity() < length ? ByteBuffer.allocate(length) : content.clear().limit(length);
      files.read(segment.fileNumber, false, 0, content.array(), length);
    }

    /** Returns the end of the valid frames that follow each other from this offset on. */
    private int indexFrames(Segment segment, int start) {
      int offset = start;
      for (Optional<Frame> frame = frameAt(offset, segment); frame.isPresent(); frame = frameAt(offset, segment)) {
        add(frame.get(), segment, offset);
        offset += frame.get().length();
      }
      return offset;
    }

    private void add(Frame frame, Segment segment, int offset) {
      long floor = floors.computeIfAbsent(frame.persistenceId(), lower::floorOf);
      if (frame.lastSequenceNr() <= floor) {
        findings.add(Finding.FRAME_BELOW_FLOOR);
        return;
      }
      if (frame.predecessor() > index.lastSequenceNr(frame.persistenceId()).orElse(floor)) {
        report(Finding.MISSING_PREDECESSOR, segment.fileNumber, offset);
      }
      index.add(frame.persistenceId(), floor, Stretch.ofFrame(segment, offset, frame.length(), frame.lastSequenceNr()));
    }

    /** Judges an offset that has no valid frame. */
    private boolean isDamagedAt(int offset, Segment segment, int durableBytes) {
      if (offset < durableBytes) {
        report(segment.isOpen() ? Finding.BAD_FRAME_BEFORE_MARK : Finding.BAD_FRAME_IN_SEALED_SEGMENT, segment.fileNumber, offset);
      } else if (isSyncedBeforeLaterFrame(offset, segment)) {
        report(Finding.BAD_FRAME_BEFORE_LATER_SYNC, segment.fileNumber, offset);
      } else {
        return false;
      }
      return true;
    }

    private boolean isSyncedBeforeLaterFrame(int offset, Segment segment) {
      for (int next = nextFrameAfter(offset, segment); next < content.limit(); next = nextFrameAfter(next, segment)) {
        if (frameAt(next, segment).orElseThrow().syncedBytes() > offset) {
          return true;
        }
      }
      return false;
    }

    /** The end of the content if there is none. */
    private int nextFrameAfter(int offset, Segment segment) {
      for (int next = offset + 1; next < content.limit(); next++) {
        if (frameAt(next, segment).isPresent()) {
          return next;
        }
      }
      return content.limit();
    }

    private Optional<Frame> frameAt(int offset, Segment segment) {
      return Frame.at(offset, content, 0, segment.salt);
    }

    private void onEndOfOpen(Segment segment, int end) {
      if (end < segment.fileBytes) {
        findings.add(Finding.BYTES_AFTER_LAST_FRAME);
      }
      if (markedBytes < end) {
        findings.add(Finding.FRAMES_AFTER_MARK);
      }
      int start = Math.min(markedBytes, end) / SegmentFiles.BLOCK_BYTES * SegmentFiles.BLOCK_BYTES;
      tail = Optional.of(new Tail(segment, start, Arrays.copyOfRange(content.array(), start, end)));
    }
  }
}
