package io.flotilla.cluster.sharding;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * A range of keys. Keys are ordered by their bytes in UTF-8.
 *
 * @param start the first key
 * @param end the first key after the range; empty if the range has no end
 */
public record KeyRange(String start, String end) {
  public boolean contains(byte[] key) {
    return compare(key, start) >= 0 && (end.isEmpty() || compare(key, end) < 0);
  }

  /** The part that both ranges have in common. Empty if there is none. */
  public Optional<KeyRange> intersect(KeyRange other) {
    String first = compare(utf8(start), other.start) >= 0 ? start : other.start;
    String last = end.isEmpty() || (!other.end.isEmpty() && compare(utf8(other.end), end) < 0) ? other.end : end;
    return last.isEmpty() || compare(utf8(first), last) < 0 ? Optional.of(new KeyRange(first, last)) : Optional.empty();
  }

  /** Compares a key in UTF-8 with another one. */
  static int compare(byte[] key, String other) {
    return Arrays.compareUnsigned(key, utf8(other));
  }

  static byte[] utf8(String key) {
    return key.getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public String toString() {
    return "['%s', %s)".formatted(start, end.isEmpty() ? "end" : "'" + end + "'");
  }
}
