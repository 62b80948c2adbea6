package io.flotilla.mapreduce.job;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/**
 * How a job is divided into tasks. The plan is made once, before the first task starts, and all attempts use the same plan.
 *
 * @param splits one for each map task
 * @param reducers number of reduce tasks; 0 for a map-only job
 * @param boundaries for a job with a total order: the first key of each partition except the first one, in ascending byte order. There is one
 *     boundary fewer than reducers. Empty for other jobs
 */
public record JobPlan(List<InputSplit> splits, int reducers, List<byte[]> boundaries) {
  /** Approximate sizes in memory, without names. An object's range has its nodes, and a finished map task has a size for each segment. */
  private static final long RANGE_BYTES = 100;
  private static final long OBJECT_RANGE_BYTES = 600;
  private static final long TASK_BYTES = 512;
  private static final long SEGMENT_BYTES = 24;

  public JobPlan {
    splits = List.copyOf(splits);
    boundaries = List.copyOf(boundaries);
  }

  /** The size of the names and keys of all ranges, in UTF-8. */
  public long nameBytes() {
    return ranges().mapToLong(range -> namesOf(range).getBytes(StandardCharsets.UTF_8).length).sum();
  }

  /** The approximate size in memory once all tasks are done. The names count twice, because each snapshot copies them. */
  public long heapBytes() {
    long rangeBytes = ranges().mapToLong(range -> range instanceof InputRange.ObjectRange ? OBJECT_RANGE_BYTES : RANGE_BYTES).sum();
    long boundaryBytes = boundaries.stream().mapToLong(key -> key.length).sum();
    return rangeBytes + 2 * (nameBytes() + boundaryBytes) + TASK_BYTES * (splits.size() + reducers) + SEGMENT_BYTES * splits.size() * reducers;
  }

  private Stream<InputRange> ranges() {
    return splits.stream().flatMap(split -> split.ranges().stream());
  }

  private static String namesOf(InputRange range) {
    return switch (range) {
      case InputRange.FileRange file -> file.path();
      case InputRange.ObjectRange part -> part.object().place().toString();
      case InputRange.KeyRange(var firstKey, var beforeKey) -> firstKey + beforeKey;
      case InputRange.TableRange(var place, var firstRow, var beforeRow) -> place.text() + firstRow + beforeRow;
      case InputRange.IgnoredFiles _ -> "";
    };
  }
}
