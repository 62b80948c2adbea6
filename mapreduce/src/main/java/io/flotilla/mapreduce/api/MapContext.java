package io.flotilla.mapreduce.api;

/** The context of a mapper. Also gives the position of the current record. */
public interface MapContext<K2, V2> extends TaskContext<K2, V2> {
  /** The path of a file, {@code kv:KEY}, or {@code table:TABLE/ROW}. */
  String source();

  /** Offset of the record in its source. */
  long offsetBytes();
}
