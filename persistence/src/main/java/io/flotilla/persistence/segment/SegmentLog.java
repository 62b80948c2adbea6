package io.flotilla.persistence.segment;

import io.flotilla.persistence.CompactionStep;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * The events in segments, of all persistence ids. One thread at a time changes it, in the order of the lower tier's own changes.
 * {@link #read}, {@link #lastSequenceNr}, {@link #isInUse} and {@link #close} are for any thread.
 *
 * <p>A change throws an {@link UncheckedIOException} if the disk fails. All later changes then fail too, because after a failed sync
 * the kernel may have dropped the data.
 */
public final class SegmentLog implements UpperTier, AutoCloseable {
  /** What {@link #tidy} is for. */
  public enum Aim {
    /** Keeps some dropped files for reuse. */
    SPEED,
    /** Keeps none, because the disk is full. */
    SPACE,
    /** Also moves more events. */
    RECLAIM
  }

  private record Unsynced(String persistenceId, long predecessor, Stretch frame) {}

  @FunctionalInterface
  private interface Change<T> {
    T run() throws IOException;
  }

  private final SegmentFiles files;
  private final LowerTier lower;
  private final SegmentSettings settings;
  private final EventIndex index;
  private final Segments segments;
  private final Housekeeping housekeeping;
  private final List<Unsynced> unsynced = new ArrayList<>();
  private final Map<String, Long> lastUnsynced = new HashMap<>();
  private Optional<ByteBuffer> buffer = Optional.empty();
  private Optional<SegmentWriter> writer = Optional.empty();
  private boolean isUsable = true;
  private volatile boolean isInUse;

  private SegmentLog(SegmentScan scan, LowerTier lower, SegmentSettings settings, RandomGenerator random) {
    this.files = scan.files;
    this.lower = lower;
    this.settings = settings;
    this.index = scan.index;
    this.segments = new Segments(scan, lower, random, settings.segmentBytes());
    this.housekeeping = new Housekeeping(scan, lower, segments, settings.maxIndexSize());
    this.isInUse = scan.list.isPresent();
  }

  /**
   * Carries out the verdicts of a scan. Afterwards all events that a replay can get are durable.
   *
   * @param random for the salts, which users must not be able to guess
   * @throws io.flotilla.persistence.CorruptedDataException the scan has found damage. No file is changed then
   */
  public static SegmentLog recover(SegmentScan scan, LowerTier lower, SegmentSettings settings, RandomGenerator random) {
    scan.throwIfDamaged();
    SegmentLog log = new SegmentLog(scan, lower, settings, random);
    return log.change(() -> {
      for (long number : scan.unlistedFiles) {
        scan.files.delete(number);
      }
      if (scan.tail.isPresent()) {
        SegmentScan.Tail tail = scan.tail.get();
        log.open(tail.segment(), tail.start()).put(tail.bytes());
        log.sealAndList();
      }
      return log;
    });
  }

  /** Whether a segment was ever begun. From then on, all new events must go to segments. */
  public boolean isInUse() {
    return isInUse;
  }

  /** Adds events, which count after the next {@link #sync}. Returns false if their numbers do not rise above the id's earlier ones. */
  public boolean maybeAppend(EventWrite write) {
    return change(() -> {
      long predecessor = predecessorOf(write.persistenceId());
      if (!write.risesFrom(predecessor)) {
        return false;
      }
      unsynced.add(new Unsynced(write.persistenceId(), predecessor, writerFor(write).append(write, predecessor)));
      lastUnsynced.put(write.persistenceId(), write.lastSequenceNr());
      return true;
    });
  }

  private long predecessorOf(String persistenceId) {
    Long last = lastUnsynced.get(persistenceId);
    return last != null ? last : index.lastSequenceNr(persistenceId).orElseGet(() -> lower.floorOf(persistenceId));
  }

  /** A batch stays in one segment, because each new one costs syncs. */
  private SegmentWriter writerFor(EventWrite write) throws IOException {
    if (writer.isPresent() && (!unsynced.isEmpty() || (long) writer.get().end() + Frame.lengthOf(write) <= settings.segmentBytes())) {
      return writer.get();
    }
    closeWriter();
    Segment begun = segments.begin();
    isInUse = true;
    return open(begun, 0);
  }

  private SegmentWriter open(Segment segment, int start) throws IOException {
    buffer = buffer.or(() -> Optional.of(SegmentWriter.newBuffer()));
    writer = Optional.of(new SegmentWriter(segment, files.open(segment.fileNumber), buffer.get(), start, settings.segmentBytes()));
    return writer.get();
  }

  /** Seals its segment. Even without {@code fsync}, a listed length must be on the disk. */
  private void closeWriter() throws IOException {
    if (writer.isPresent()) {
      try (SegmentWriter sealed = writer.get()) {
        writer = Optional.empty();
        sealed.sync();
        sealed.segment.sealedBytes = Optional.of(sealed.end());
      }
    }
  }

  private void sealAndList() throws IOException {
    if (writer.isPresent()) {
      closeWriter();
      segments.saveList();
    }
  }

  /** Makes the appended events durable, unless {@code fsync} is off, and then visible. Call it before any other change. */
  public void sync() {
    change(() -> {
      if (writer.isPresent()) {
        flush(writer.get());
      }
      for (Unsynced write : unsynced) {
        index.add(write.persistenceId, write.predecessor, write.frame);
      }
      unsynced.clear();
      lastUnsynced.clear();
      return this;
    });
  }

  private void flush(SegmentWriter open) throws IOException {
    if (settings.fsync()) {
      open.sync();
      files.writeMark(new SyncMark(segments.begunCount(), open.end()).encode());
    } else {
      open.flush();
    }
  }

  @Override
  public synchronized void onDeleted(String persistenceId, long upToSequenceNr) {
    index.forgetUpTo(persistenceId, upToSequenceNr);
  }

  @Override
  public OptionalLong lastSequenceNr(String persistenceId) {
    return index.lastSequenceNr(persistenceId);
  }

  /** Call this before the lower tier is read, and close the result. */
  public EventReader read(String persistenceId, long fromSequenceNr, long toSequenceNr) {
    return new EventReader(files, index.pin(persistenceId, fromSequenceNr, toSequenceNr), fromSequenceNr, toSequenceNr);
  }

  /**
   * Takes a short step to free the space of deleted events.
   *
   * @param roomBytes how much the lower tier may write
   */
  public CompactionStep tidy(Aim aim, LongSupplier roomBytes) {
    return change(() -> housekeeping.step(aim, roomBytes));
  }

  /** Seals the open segment. The next write begins another one. */
  public void seal() {
    change(() -> {
      sealAndList();
      return this;
    });
  }

  /** Seals the open segment, and keeps the files of all listed ones unchanged until the result is closed. */
  public synchronized PinnedFiles pinAll() {
    seal();
    return new PinnedFiles(segments.listed());
  }

  /** Seals the open segment, so that the next start finds damage to any of its frames. Call it before the lower tier is closed. */
  @Override
  public synchronized void close() {
    try {
      if (isUsable) {
        seal();
      }
    } finally {
      isUsable = false;
      segments.release(false); // After a write has failed on a full disk, the next start needs their room.
      files.close();
    }
  }

  private synchronized <T> T change(Change<T> change) {
    if (!isUsable) {
      throw new IllegalStateException("The journal's segments are closed, or a write has failed");
    }
    isUsable = false;
    try {
      T result = change.run();
      isUsable = true;
      return result;
    } catch (IOException e) {
      String place = writer.map(open -> files.placeOf(open.segment.fileNumber)).orElse("the journal's segments");
      throw new UncheckedIOException("Cannot write %s: %s".formatted(place, e), e);
    } finally {
      if (!isUsable) {
        abandonWriter();
      }
    }
  }

  private void abandonWriter() {
    try {
      if (writer.isPresent()) {
        writer.get().close();
      }
    } catch (IOException _) {
      // The caller gets the first failure.
    }
  }
}
