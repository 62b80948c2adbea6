package io.flotilla.mapreduce.engine;

import io.flotilla.mapreduce.api.TaskContext;
import io.flotilla.mapreduce.job.Counters;
import io.flotilla.mapreduce.job.TaskException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;

/**
 * What mappers and reducers have in common: their counters, and the failures that only pass through their code. Such a failure
 * is kept. Otherwise code that catches all exceptions could succeed with a part of its output.
 */
abstract class CodeContext<K, V> implements TaskContext<K, V> {
  private final AttemptControl control;
  private final Map<String, Long> counters;
  private long counterBytes;
  private Optional<IOException> failure = Optional.empty();

  CodeContext(AttemptControl control, Map<String, Long> counters) {
    this.control = control;
    this.counters = counters;
  }

  abstract void write(K key, V value) throws IOException;

  @Override
  public final void emit(K key, V value) {
    try {
      throwIfFailed();
      control.beat();
      write(key, value);
    } catch (IOException e) {
      throw failed(e);
    }
  }

  @Override
  public final void count(String name, long delta) {
    if (!counters.containsKey(name)) {
      counterBytes += Counters.bytesOf(name);
      if (counterBytes > Counters.MAX_BYTES) {
        throw failed(new TaskException(Counters.overLimit(Counters.MAX_BYTES), true));
      }
    }
    counters.merge(name, delta, Long::sum);
    control.beat();
  }

  final void throwIfFailed() throws IOException {
    if (failure.isPresent()) {
      throw failure.get();
    }
  }

  private UncheckedIOException failed(IOException cause) {
    failure = Optional.of(cause);
    return new UncheckedIOException(cause);
  }
}
