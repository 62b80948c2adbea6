package io.flotilla.persistence.segment;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** One use of a file. Only the writer's thread changes it, except for the pins. */
final class Segment {
  final long fileNumber;
  final long salt;
  /** The readers that may still read it. A pinned file is neither reused nor deleted. */
  final AtomicInteger pins = new AtomicInteger();
  /** The end of the last frame. Empty while the segment is open. */
  volatile Optional<Integer> sealedBytes;
  /** The space that it takes on the disk. */
  long fileBytes;
  /** The size of its frames that the index knows. */
  long liveBytes;

  Segment(SegmentList.Entry entry, long fileBytes) {
    this.fileNumber = entry.fileNumber();
    this.salt = entry.salt();
    this.sealedBytes = entry.sealedBytes();
    this.fileBytes = fileBytes;
  }

  boolean isOpen() {
    return sealedBytes.isEmpty();
  }

  SegmentList.Entry entry() {
    return new SegmentList.Entry(fileNumber, salt, sealedBytes);
  }
}
