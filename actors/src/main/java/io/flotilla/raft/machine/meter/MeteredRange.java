package io.flotilla.raft.machine.meter;

import io.flotilla.codec.Since;
import io.flotilla.raft.machine.layers.Span;
import java.util.Arrays;

/** The records that one meter counts. Unlike spans, ranges with equal bytes are equal. */
@Since(6)
public record MeteredRange(byte[] start, byte[] end) implements Comparable<MeteredRange> {
  public static MeteredRange of(Span span) {
    return new MeteredRange(span.start(), span.end());
  }

  public Span span() {
    return new Span(start, end);
  }

  @Override
  public int compareTo(MeteredRange other) {
    int byStart = Arrays.compareUnsigned(start, other.start);
    return byStart != 0 ? byStart : Arrays.compareUnsigned(end, other.end);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof MeteredRange range && compareTo(range) == 0;
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(start) ^ Arrays.hashCode(end);
  }
}
