package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.job.InputRange;
import io.flotilla.mapreduce.job.InputSplit;
import io.flotilla.mapreduce.job.MapReduceSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Packs files into splits of similar size. Imagine all files in a row, cut into pieces of equal length. A file that must stay whole belongs to
 * the piece that contains its middle.
 *
 * <p>Opening a file takes time too, so each file counts for slightly more than its size. Otherwise 10,000 empty files would form a single task.
 */
final class FileSplits {
  private static final long OPEN_COST_BYTES = 32 * 1024;
  /** Several tasks for each slot, so that a slow task or a lost node costs little time (§3.5 of the paper). */
  private static final int TASKS_PER_SLOT = 4;
  /** Up to this number, each file that must not be cut gets its own task. */
  private static final int MIN_WHOLE_FILE_TASKS = 64;
  private static final int WHOLE_FILE_TASKS_PER_SLOT = 16;

  /** A file, or a stretch of an object. */
  interface Source {
    long sizeBytes();

    InputRange range(long from, long lengthBytes);
  }

  private FileSplits() {}

  /** Whole files come first, because their tasks may take longest. */
  static List<InputSplit> of(List<? extends Source> whole, List<? extends Source> toCut, MapReduceSettings settings, int slots) {
    return Stream.concat(whole(whole, slots).stream(),
        cutting(toCut, settings.minSplitBytes(), settings.maxSplitBytes(), slots).stream()).toList();
  }

  /** Returns splits for files that may be cut. */
  static List<InputSplit> cutting(List<? extends Source> files, long minBytes, long maxBytes, int slots) {
    return pack(files, cutBytes(files, minBytes, maxBytes, slots), true);
  }

  /** The size of the splits of {@link #cutting}. */
  static long cutBytes(List<? extends Source> files, long minBytes, long maxBytes, int slots) {
    long total = total(files);
    long goal = Math.clamp(Math.ceilDiv(total, (long) slots * TASKS_PER_SLOT), minBytes, maxBytes);
    return Math.ceilDiv(total, Math.max(Math.ceilDiv(total, goal), slots));
  }

  /** Returns splits for files that must stay whole. Each file gets its own split, unless there are too many. */
  static List<InputSplit> whole(List<? extends Source> files, int slots) {
    return pack(files, wholeBytes(files, slots), false);
  }

  /** The size of the splits of {@link #whole}. */
  static long wholeBytes(List<? extends Source> files, int slots) {
    long most = Math.max(MIN_WHOLE_FILE_TASKS, (long) slots * WHOLE_FILE_TASKS_PER_SLOT);
    return files.size() <= most ? 1 : Math.ceilDiv(total(files), most);
  }

  /** Packs at least one file into splits of equal size, as few as {@code maxBytes} allows. */
  static List<InputSplit> evenly(List<? extends Source> files, long maxBytes, boolean cut) {
    long total = total(files);
    return pack(files, Math.ceilDiv(total, Math.ceilDiv(total, maxBytes)), cut);
  }

  private static long total(List<? extends Source> files) {
    return files.stream().mapToLong(file -> file.sizeBytes() + OPEN_COST_BYTES).sum();
  }

  private static List<InputSplit> pack(List<? extends Source> files, long pieceBytes, boolean cut) {
    SortedMap<Long, List<InputRange>> pieces = new TreeMap<>();
    long position = 0;
    for (Source file : files) {
      long size = file.sizeBytes();
      long from = 0;
      do {
        long piece = (position + (cut ? from : size / 2)) / pieceBytes;
        long end = cut ? Math.min(size, (piece + 1) * pieceBytes - position) : size;
        pieces.computeIfAbsent(piece, _ -> new ArrayList<>()).add(file.range(from, end - from));
        from = end;
      } while (from < size);
      position += size + OPEN_COST_BYTES;
    }
    return pieces.values().stream().map(InputSplit::new).toList();
  }
}
