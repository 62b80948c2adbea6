package io.flotilla.mapreduce.job;

import io.flotilla.codec.Since;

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
}
