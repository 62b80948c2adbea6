package io.flotilla.cluster.throttle;

import io.flotilla.codec.Since;
import io.flotilla.traffic.ClientPort;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The requests of one user that have waited at one port.
 *
 * @param name a user or an address, escaped
 * @param refused those of the requests that were never sent
 * @param waitedNanos of all of them together
 */
@Since(6)
public record Waits(ClientPort port, String name, long requests, long refused, long waitedNanos) {
  /** Adds up the rows of each user and port. Those with the longest waits come first. */
  public static List<Waits> longest(Stream<Waits> rows, int limit) {
    Map<List<?>, Waits> sums = new LinkedHashMap<>();
    rows.forEach(row -> sums.merge(List.of(row.port, row.name), row, Waits::plus));
    return sums.values().stream().sorted(Comparator.comparingLong(Waits::waitedNanos).reversed()).limit(limit).toList();
  }

  Waits plus(Waits other) {
    return new Waits(port, name, requests + other.requests, refused + other.refused, waitedNanos + other.waitedNanos);
  }
}
