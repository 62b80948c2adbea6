package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.job.InputRange;
import io.flotilla.mapreduce.job.ObjectVersion;
import io.flotilla.mapreduce.objects.JobObjects;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Adjacent extents of an object. The first of them begins at {@code firstByte}. */
record Stretch(ObjectVersion object, boolean canBeCut, long firstByte, List<JobObjects.Extent> extents) implements FileSplits.Source {
  @Override
  public long sizeBytes() {
    return extents.stream().mapToLong(JobObjects.Extent::lengthBytes).sum();
  }

  @Override
  public InputRange.ObjectRange range(long from, long lengthBytes) {
    SortedMap<String, Long> bytesByNode = new TreeMap<>();
    long position = 0;
    for (JobObjects.Extent extent : extents) {
      long overlap = Math.min(position + extent.lengthBytes(), from + lengthBytes) - Math.max(position, from);
      if (overlap > 0) {
        extent.nodes().forEach(node -> bytesByNode.merge(node, overlap, Long::sum));
      }
      position += extent.lengthBytes();
    }
    return new InputRange.ObjectRange(object, canBeCut, firstByte + from, lengthBytes, bytesByNode);
  }

  /** The nodes that store more than half of it. */
  List<String> mainNodes() {
    long size = sizeBytes();
    return range(0, size).bytesByNode().entrySet().stream().filter(node -> node.getValue() > size / 2).map(Map.Entry::getKey).toList();
  }

  /** Cuts where the nodes change. Each result except the last has at least {@code minBytes}. */
  List<Stretch> cutBetweenChains(long minBytes) {
    List<Stretch> stretches = new ArrayList<>();
    int first = 0;
    long start = firstByte;
    long end = firstByte;
    for (int next = 1; next < extents.size(); next++) {
      end += extents.get(next - 1).lengthBytes();
      if (end - start >= minBytes && !extents.get(next).nodes().equals(extents.get(next - 1).nodes())) {
        stretches.add(new Stretch(object, canBeCut, start, extents.subList(first, next)));
        first = next;
        start = end;
      }
    }
    stretches.add(new Stretch(object, canBeCut, start, extents.subList(first, extents.size())));
    return stretches;
  }
}
