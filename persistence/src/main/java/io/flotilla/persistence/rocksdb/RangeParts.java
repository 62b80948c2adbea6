package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.RecordDatabase.Part;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Range;
import org.rocksdb.RocksDB;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;

/** Divides a range at the first keys of table files, and estimates the parts from the files' indexes. Thread-safe. */
final class RangeParts {
  /** A node measures hundreds of shards in a row, and a list can have thousands of files. */
  private static final Duration KEEP_LIST = Duration.ofSeconds(1);

  private record FileList(List<LiveFileMetaData> files, long nanos) {}

  private volatile FileList latest;

  /** Call this when the files have changed much. */
  void forgetFiles() {
    latest = null;
  }

  List<Part> of(RocksDB rocks, byte[] start, byte[] end) {
    List<LiveFileMetaData> files = filesOf(rocks).stream()
        .filter(file -> isBelow(file.smallestKey(), end) && !isBelow(file.largestKey(), start)).toList();
    if (files.isEmpty()) {
      return List.of();
    }
    NavigableSet<byte[]> borders = new TreeSet<>(Arrays::compareUnsigned);
    borders.addAll(List.of(start, end));
    files.stream().map(LiveFileMetaData::smallestKey).filter(first -> isBelow(start, first)).forEach(borders::add);
    List<byte[]> inOrder = List.copyOf(borders);
    long[] sizes = sizesBetween(rocks, inOrder);
    double keysPerByte = (double) files.stream().mapToLong(file -> file.numEntries() - file.numDeletions()).sum()
        / files.stream().mapToLong(LiveFileMetaData::size).sum();
    return IntStream.range(0, sizes.length).filter(i -> sizes[i] > 0)
        .mapToObj(i -> new Part(inOrder.get(i), Math.round(sizes[i] * keysPerByte), sizes[i])).toList();
  }

  private List<LiveFileMetaData> filesOf(RocksDB rocks) {
    FileList known = latest;
    if (known == null || System.nanoTime() - known.nanos > KEEP_LIST.toNanos()) {
      known = new FileList(rocks.getLiveFilesMetaData(), System.nanoTime());
      latest = known;
    }
    return known.files;
  }

  private static long[] sizesBetween(RocksDB rocks, List<byte[]> borders) {
    List<Slice> slices = borders.stream().map(Slice::new).toList();
    try {
      List<Range> ranges = new ArrayList<>();
      for (int i = 1; i < slices.size(); i++) {
        ranges.add(new Range(slices.get(i - 1), slices.get(i)));
      }
      return rocks.getApproximateSizes(ranges, SizeApproximationFlag.INCLUDE_FILES);
    } finally {
      slices.forEach(Slice::close);
    }
  }

  private static boolean isBelow(byte[] key, byte[] other) {
    return Arrays.compareUnsigned(key, other) < 0;
  }
}
