package io.flotilla.persistence.segment;

/**
 * The limits of a {@link SegmentLog}.
 *
 * @param segmentBytes only its last batch makes a file longer
 * @param fsync whether {@link SegmentLog#sync} waits for the disk
 * @param maxIndexSize above this {@link EventIndex#size}, the oldest events move to the lower tier
 */
public record SegmentSettings(int segmentBytes, boolean fsync, int maxIndexSize) {
  /** About 12 MiB of heap. */
  private static final int MAX_INDEX_SIZE = 400_000;

  public SegmentSettings(int segmentBytes, boolean fsync) {
    this(segmentBytes, fsync, MAX_INDEX_SIZE);
  }
}
