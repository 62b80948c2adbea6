package io.flotilla.mapreduce.job;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The input of one map task (§3.1 of the paper). Several small files share one split. */
public record InputSplit(List<InputRange> ranges) {
  public InputSplit {
    ranges = List.copyOf(ranges);
  }

  /** The size of the ranges in objects. */
  public long objectBytes() {
    return objectRanges().mapToLong(InputRange.ObjectRange::lengthBytes).sum();
  }

  /** How many of the {@link #objectBytes} each node stores. All nodes reach other input equally well. */
  public SortedMap<String, Long> bytesByNode() {
    SortedMap<String, Long> sums = new TreeMap<>();
    objectRanges().forEach(range -> range.bytesByNode().forEach((node, bytes) -> sums.merge(node, bytes, Long::sum)));
    return sums;
  }

  private Stream<InputRange.ObjectRange> objectRanges() {
    return ranges.stream().filter(InputRange.ObjectRange.class::isInstance).map(InputRange.ObjectRange.class::cast);
  }
}
