package io.flotilla.cluster.top;

import io.flotilla.codec.Since;
import io.flotilla.traffic.ClientPort;
import io.flotilla.traffic.Usage;
import io.flotilla.traffic.Usage.Dimension;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Which rows count as the busiest.
 *
 * @param port empty for all ports
 */
@Since(5)
public record Ranking(Measure by, Optional<ClientPort> port) {
  /** What the rows are ordered by. */
  public enum Measure {
    REQUESTS, BYTES;

    /** The name in the API. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }

    long of(Usage row) {
      return this == REQUESTS ? row.requests() : row.bytes();
    }
  }

  /** All totals, and up to {@code limit} rows of each other dimension, the busiest first. */
  List<Usage> select(List<Usage> rows, int limit) {
    return Stream.of(Dimension.values())
        .flatMap(dimension -> ranked(rows, dimension).limit(dimension == Dimension.TOTAL ? Long.MAX_VALUE : limit)).toList();
  }

  private Stream<Usage> ranked(List<Usage> rows, Dimension dimension) {
    return rows.stream().filter(row -> row.dimension() == dimension && includes(row.port()))
        .sorted(Comparator.comparingLong(by::of).reversed().thenComparing(Usage::port).thenComparing(Usage::name));
  }

  boolean includes(ClientPort other) {
    return port.isEmpty() || port.get() == other;
  }
}
