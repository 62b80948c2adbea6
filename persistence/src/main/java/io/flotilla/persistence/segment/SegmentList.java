package io.flotilla.persistence.segment;

import io.flotilla.codec.RecordCodec;
import java.util.List;
import java.util.Optional;

/**
 * The segments in use, oldest first. All other files of the folder are spares.
 *
 * @param begunCount how many segments have ever been begun
 */
public record SegmentList(long begunCount, List<Entry> segments) {
  public static final RecordCodec<SegmentList> CODEC = RecordCodec.of(SegmentList.class);
  static final SegmentList EMPTY = new SegmentList(0, List.of());

  /**
   * One use of a file.
   *
   * @param salt random, so that neither an earlier use of the file nor a user's value can pass for a frame
   * @param sealedBytes the end of the last frame. Empty while the segment is open, which only the newest one can be
   */
  public record Entry(long fileNumber, long salt, Optional<Integer> sealedBytes) {}

  public SegmentList {
    segments = List.copyOf(segments);
  }
}
