package io.flotilla.mapreduce.api;

/**
 * Defines how a pair is written. In a file, it is a line {@code key<TAB>value}. In the store, {@code PREFIX} is added before the key. The parts
 * of a file output are named {@code part-r-00000} and so on. When all parts are complete, the file {@code _SUCCESS} is added.
 * In a table, the key is the row.
 */
public interface OutputFormat<K3, V3> {
  /** Appends the key. In the store, the prefix and the key must have 1 to 4,096 bytes together. */
  void writeKey(K3 key, ByteSink sink);

  /** Appends the value. */
  void writeValue(V3 value, ByteSink sink);

  /** Appends the line for a file. */
  default void writeLine(K3 key, V3 value, ByteSink sink) {
    writeKey(key, sink);
    sink.write((byte) '\t');
    writeValue(value, sink);
    sink.write((byte) '\n');
  }

  /** Writes text in UTF-8. {@link Bytes} and byte arrays are written unchanged, other objects by their {@code toString}. */
  static <K, V> OutputFormat<K, V> text() {
    return new TextOutput<>(true);
  }

  /** Like {@link #text}, but a line contains only the key. */
  static <K, V> OutputFormat<K, V> keysOnly() {
    return new TextOutput<>(false);
  }
}
