package io.flotilla.simulation.world;

import io.flotilla.simulation.kernel.Digest;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;

/** Records what happens in a run. It always computes a digest, which is equal for equal runs. It also writes text if there is a reader. */
public final class Trace {
  private final Digest digest;
  private Optional<Consumer<String>> reader = Optional.empty();

  Trace(Digest digest) {
    this.digest = digest;
  }

  /** Equal for equal runs. */
  public long hash() {
    return digest.value();
  }

  public boolean isRead() {
    return reader.isPresent();
  }

  void readBy(Consumer<String> lines) {
    reader = Optional.of(lines);
  }

  /** Adds a number to the digest. The parts of an event are added one by one. */
  public void fact(long value) {
    digest.add(value);
  }

  /** Adds a text, or a record of texts and numbers, to the digest. */
  public void fact(Object value) {
    digest.add(value);
  }

  /** Writes a line for the reader, which does not change the digest. If the line is expensive to create, check {@link #isRead} first. */
  void line(long nowNanos, String format, Object... values) {
    reader.ifPresent(to -> to.accept("%14.6f ms  %s".formatted(nowNanos / 1e6, format.formatted(readable(values)))));
  }

  private static Object[] readable(Object[] values) {
    return Arrays.stream(values).map(value -> value instanceof Number ? value : ReadableText.of(value)).toArray();
  }
}
