package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.RecordDatabase.Part;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.Range;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;
import org.rocksdb.SstFileReader;
import org.rocksdb.TableProperties;

/** Divides a range at the first keys of table files, and estimates the parts from the files' indexes. Thread-safe. */
final class RangeParts {
  /** A node measures hundreds of shards in a row, and a list can have thousands of files. */
  private static final Duration KEEP_LIST = Duration.ofSeconds(1);
  /** The keys of so many files are counted in one call at most, because each count may read from the disk. */
  private static final int MAX_NEW_COUNTS = 8;

  private record FileList(List<LiveFileMetaData> files, long nanos) {}

  /** By the name of the file. After a database is opened, RocksDB's list says that its files have no entries. */
  private final Map<String, Long> keysByFile = new ConcurrentHashMap<>();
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
    double keysPerByte = keysPerByte(files);
    return IntStream.range(0, sizes.length).filter(i -> sizes[i] > 0)
        .mapToObj(i -> new Part(inOrder.get(i), Math.round(sizes[i] * keysPerByte), sizes[i])).toList();
  }

  /** Uses the files whose keys have been counted. Each call counts some more, the largest first. */
  private double keysPerByte(List<LiveFileMetaData> files) {
    files.stream().filter(file -> !keysByFile.containsKey(file.fileName()))
        .sorted(Comparator.comparingLong(LiveFileMetaData::size).reversed()).limit(MAX_NEW_COUNTS).forEach(this::countKeys);
    List<LiveFileMetaData> counted = files.stream().filter(file -> keysByFile.containsKey(file.fileName())).toList();
    long keys = counted.stream().mapToLong(file -> keysByFile.getOrDefault(file.fileName(), 0L)).sum();
    return (double) keys / Math.max(1, counted.stream().mapToLong(LiveFileMetaData::size).sum());
  }

  private void countKeys(LiveFileMetaData file) {
    try (Options defaults = new Options(); SstFileReader reader = new SstFileReader(defaults)) {
      reader.open(Path.of(file.path(), file.fileName()).toString());
      TableProperties table = reader.getTableProperties();
      keysByFile.put(file.fileName(), table.getNumEntries() - table.getNumDeletions());
    } catch (RocksDBException e) { // A compaction may have deleted the file.
      RocksOptions.LOG.debug("Cannot count the keys of {}: {}", file.fileName(), e.getMessage());
    }
  }

  private List<LiveFileMetaData> filesOf(RocksDB rocks) {
    FileList known = latest;
    if (known == null || System.nanoTime() - known.nanos > KEEP_LIST.toNanos()) {
      known = new FileList(rocks.getLiveFilesMetaData(), System.nanoTime());
      latest = known;
      keysByFile.keySet().retainAll(known.files.stream().map(LiveFileMetaData::fileName).collect(Collectors.toSet()));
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
