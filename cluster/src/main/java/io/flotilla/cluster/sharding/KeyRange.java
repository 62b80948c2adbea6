package io.flotilla.cluster.sharding;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A range of keys. Keys are ordered by their bytes in UTF-8.
 *
 * @param start the first key
 * @param end the first key after the range; empty if the range has no end
 */
public record KeyRange(String start, String end) {
  public static final KeyRange ALL = new KeyRange("", "");
  /** The order of keys. It differs from the natural order of strings, which compares UTF-16. */
  public static final Comparator<String> ORDER = Comparator.comparing(KeyRange::utf8, Arrays::compareUnsigned);

  /** The range that contains only this key. */
  public static KeyRange only(String key) {
    return new KeyRange(key, key + '\0');
  }

  /** The keys that begin with this text. */
  public static KeyRange prefix(String prefix) {
    int[] points = prefix.codePoints().toArray();
    for (int last = points.length - 1; last >= 0; last--) {
      if (points[last] < Character.MAX_CODE_POINT) {
        points[last] = points[last] + 1 == Character.MIN_SURROGATE ? Character.MAX_SURROGATE + 1 : points[last] + 1;
        return new KeyRange(prefix, new String(points, 0, last + 1));
      }
    }
    return new KeyRange(prefix, "");
  }

  /** Unites the neighbours among ranges that are in order and do not overlap. */
  public static List<KeyRange> united(List<KeyRange> ranges) {
    List<KeyRange> united = new ArrayList<>();
    for (KeyRange range : ranges) {
      boolean continues = !united.isEmpty() && united.getLast().end.equals(range.start);
      united.add(continues ? new KeyRange(united.removeLast().start, range.end) : range);
    }
    return united;
  }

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
