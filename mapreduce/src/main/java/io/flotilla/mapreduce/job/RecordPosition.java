package io.flotilla.mapreduce.job;

/**
 * The position of a record.
 *
 * @param source path of a file, {@code kv:KEY}, or in a reduce task the key as text
 * @param offsetBytes offset in the file. For a key, a hash if its text is cut or ambiguous, and otherwise 0
 */
public record RecordPosition(String source, long offsetBytes) implements Comparable<RecordPosition> {
  @Override
  public int compareTo(RecordPosition other) {
    int bySource = source.compareTo(other.source);
    return bySource != 0 ? bySource : Long.compare(offsetBytes, other.offsetBytes);
  }

  @Override
  public String toString() {
    return source + ":" + offsetBytes;
  }
}
