package io.flotilla.mapreduce.engine;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/** Takes the pairs that a task emits. */
interface PairSink<K, V> extends Closeable {
  void emit(K key, V value) throws IOException;

  /** Whether it sorts or stores earlier pairs. The current record is not to blame for a timeout then. Called on any thread. */
  boolean isBusy();

  long records();

  long bytes();

  /** Completes the output. Returns the size of each segment for reduce tasks, if there are any. */
  List<Long> finish() throws IOException;

  @Override
  default void close() throws IOException {}
}
