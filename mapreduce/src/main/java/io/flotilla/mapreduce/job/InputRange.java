package io.flotilla.mapreduce.job;

import io.flotilla.codec.Since;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** A part of a job's input. */
public sealed interface InputRange {
  /**
   * The records that begin in this part of a file. The last record is read to its end, even beyond the range.
   *
   * @param firstByte if it lies inside a record, that record belongs to the previous range
   * @param lengthBytes at least 1, unless the file is empty
   */
  record FileRange(String path, long firstByte, long lengthBytes) implements InputRange {}

  /**
   * The records of the store with these keys, in the order of their UTF-8 bytes.
   *
   * @param beforeKey the first key after the range; empty for no upper bound
   */
  record KeyRange(String firstKey, String beforeKey) implements InputRange {}

  /**
   * The rows of a table, in the order of their UTF-8 bytes.
   *
   * @param firstRow empty for no lower bound
   * @param beforeRow the first row after the range; empty for no upper bound
   */
  @Since(2)
  record TableRange(TablePlace place, String firstRow, String beforeRow) implements InputRange {}

  /**
   * Like a {@link FileRange}, in an object of the file store.
   *
   * @param canBeCut if not, the whole object belongs to the range that begins at 0
   * @param bytesByNode how much of the range each node stored when the job was planned
   */
  @Since(2)
  record ObjectRange(ObjectVersion object, boolean canBeCut, long firstByte, long lengthBytes,
      SortedMap<String, Long> bytesByNode) implements InputRange {
    public ObjectRange {
      bytesByNode = Collections.unmodifiableSortedMap(new TreeMap<>(bytesByNode));
    }
  }

  /** Has no records. Its task reports the number as {@link Counters#IGNORED_FILES}. */
  @Since(6)
  record IgnoredFiles(int count) implements InputRange {}
}
