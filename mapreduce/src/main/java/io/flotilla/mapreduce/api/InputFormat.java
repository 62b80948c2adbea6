package io.flotilla.mapreduce.api;

/**
 * Defines the records of the input. The input consists of files or, with {@code kv:PREFIX}, of records of the store. Each value in the store
 * counts as a file named {@code kv:KEY}. With {@code table:TABLE/COLUMN}, the column's newest value in each row counts as a file named
 * {@code table:TABLE/ROW}. A {@link RowJob} reads whole rows.
 */
public sealed interface InputFormat<K1, V1> {
  /**
   * Each line is a record. The key is the offset of its first byte in the text. The value is the line without its end, which is LF, CR LF or CR.
   * The job fails at a line that is not valid UTF-8, or not valid in the job's encoding if it names one.
   *
   * <p>Files in UTF-8 may be cut anywhere, and a line belongs to the split in which it begins. Files in gzip, bzip2, xz or zstd, and UTF-16 or
   * UTF-32 with a byte order mark, are decoded, and each is read by one task. Archives are refused.
   */
  record Lines() implements InputFormat<Long, String> {}

  /**
   * Like {@link Lines}, but the value is the line's bytes, converted to UTF-8 if the job names an encoding. Malformed UTF-8 is counted and stays
   * as it is, unless the job {@link Job#decodesText}.
   */
  record RawLines() implements InputFormat<Long, Bytes> {}

  /**
   * Each file or value is a record, and its name is the key. The value is the stored bytes, even of a compressed file. Files are
   * never cut, and may have at most {@code flotilla.mapreduce.max-record-size}.
   */
  record WholeFiles() implements InputFormat<String, Bytes> {}

  static InputFormat<Long, String> lines() {
    return new Lines();
  }

  static InputFormat<Long, Bytes> rawLines() {
    return new RawLines();
  }

  static InputFormat<String, Bytes> wholeFiles() {
    return new WholeFiles();
  }

  /** Whether a file may be divided among several map tasks. */
  default boolean cutsFiles() {
    return !(this instanceof WholeFiles);
  }
}
