package io.flotilla.persistence.segment;

import io.flotilla.persistence.CorruptedDataException;
import java.io.EOFException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.function.Predicate;

/** Reads a range of one persistence id's events from the segments. They stay readable until it is closed. Not thread-safe. */
public final class EventReader implements AutoCloseable {
  private final SegmentFiles files;
  private final EventIndex.Section section;
  private final long toSequenceNr;
  /** The events up to this number are not wanted, or have been visited. */
  private long passedSequenceNr;
  private ByteBuffer window = ByteBuffer.allocate(0);

  EventReader(SegmentFiles files, EventIndex.Section section, long fromSequenceNr, long toSequenceNr) {
    this.files = files;
    this.section = section;
    this.toSequenceNr = toSequenceNr;
    this.passedSequenceNr = Math.max(section.floor(), Math.max(fromSequenceNr, 1) - 1);
  }

  /** The caller reads the range up to this number from the lower tier. Later events may move there meanwhile, and would appear twice. */
  public long lowerTierUpTo() {
    return Math.min(section.floor(), toSequenceNr);
  }

  /**
   * Passes on the events in ascending order, until the visitor returns false. It also stops at a gap, which only a damaged folder has.
   *
   * @throws CorruptedDataException a frame has changed since it was written. The visitor has received the events before it
   */
  public void forEach(Predicate<SerializedEvent> visitor) {
    for (Stretch stretch : section.stretches()) {
      if (passedSequenceNr >= toSequenceNr || !visit(stretch, visitor)) {
        return;
      }
    }
  }

  private boolean visit(Stretch stretch, Predicate<SerializedEvent> visitor) {
    load(stretch);
    for (int offset = stretch.start(); offset < stretch.end(); ) {
      Frame frame = frameAt(offset, stretch);
      offset += frame.length();
      boolean isWanted = frame.persistenceId().equals(section.persistenceId()) && frame.lastSequenceNr() > passedSequenceNr;
      if (isWanted && (frame.predecessor() > passedSequenceNr || !visit(frame, visitor))) {
        return false;
      }
    }
    return true;
  }

  private boolean visit(Frame frame, Predicate<SerializedEvent> visitor) {
    for (SerializedEvent event : frame.events(passedSequenceNr, toSequenceNr)) {
      if (!visitor.test(event)) {
        return false;
      }
    }
    passedSequenceNr = frame.lastSequenceNr();
    return true;
  }

  private void load(Stretch stretch) {
    Segment segment = stretch.segment();
    int length = stretch.end() - stretch.start();
    window = window.capacity() < length ? ByteBuffer.allocate(length) : window.clear().limit(length);
    try {
      files.read(segment.fileNumber, segment.isOpen(), stretch.start(), window.array(), length);
    } catch (IOException failure) {
      if (isLost(segment, failure)) {
        throw damage(stretch, stretch.start());
      }
      throw new UncheckedIOException("Cannot read %s: %s".formatted(files.placeOf(segment.fileNumber), failure), failure);
    }
  }

  /** Java also reports the open-file limit as a file that is not found. */
  private boolean isLost(Segment segment, IOException failure) {
    if (failure instanceof FileNotFoundException) {
      try {
        long _ = files.sizeOf(segment.fileNumber);
        return false;
      } catch (IOException reason) {
        return reason instanceof NoSuchFileException;
      }
    }
    return failure instanceof EOFException || failure instanceof NoSuchFileException;
  }

  private Frame frameAt(int offset, Stretch stretch) {
    return Frame.at(offset, window, stretch.start(), stretch.segment().salt).orElseThrow(() -> damage(stretch, offset));
  }

  private CorruptedDataException damage(Stretch stretch, int offset) {
    return new CorruptedDataException("Corrupted data in %s: the frame at byte %d is damaged or missing. The replay of %s stopped after event %d"
        .formatted(files.placeOf(stretch.segment().fileNumber), offset, section.persistenceId(), passedSequenceNr));
  }

  @Override
  public void close() {
    section.stretches().forEach(stretch -> stretch.segment().pins.decrementAndGet());
  }
}
