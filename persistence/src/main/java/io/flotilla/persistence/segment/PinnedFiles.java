package io.flotilla.persistence.segment;

import java.util.List;

/** Sealed segments whose files are neither reused nor deleted until this is closed. */
public final class PinnedFiles implements AutoCloseable {
  private final List<Segment> segments;

  PinnedFiles(List<Segment> segments) {
    this.segments = List.copyOf(segments);
    this.segments.forEach(segment -> segment.pins.incrementAndGet());
  }

  public List<Long> numbers() {
    return segments.stream().map(segment -> segment.fileNumber).toList();
  }

  @Override
  public void close() {
    segments.forEach(segment -> segment.pins.decrementAndGet());
  }
}
