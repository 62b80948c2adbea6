package io.flotilla.traffic;

import io.flotilla.codec.Since;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The traffic of one user, address, connection or key prefix at one port.
 *
 * @param name raw text from a client, which a reader must escape. Empty for a total, and for the anonymous user
 * @param bytes of requests and responses
 */
@Since(5)
public record Usage(ClientPort port, Dimension dimension, String name, long requests, long bytes) {
  /** What the name stands for. */
  public enum Dimension { TOTAL, USER, ADDRESS, CONNECTION, PREFIX }

  /** Adds up the rows that have the same port, dimension and name. */
  public static List<Usage> sum(List<Usage> rows) {
    Map<List<?>, Usage> sums = new LinkedHashMap<>();
    for (Usage row : rows) {
      sums.merge(List.of(row.port, row.dimension, row.name), row, Usage::plus);
    }
    return List.copyOf(sums.values());
  }

  private Usage plus(Usage other) {
    return new Usage(port, dimension, name, requests + other.requests, bytes + other.bytes);
  }
}
