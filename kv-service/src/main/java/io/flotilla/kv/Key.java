package io.flotilla.kv;

import io.flotilla.cluster.sharding.ShardMap;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A key: {@link KvLimits#MIN_KEY_BYTES} to {@link KvLimits#MAX_KEY_BYTES} bytes of UTF-8, ordered by its unsigned bytes. The constructor throws an
 * {@link IllegalArgumentException} if there are fewer or more.
 *
 * @param utf8 must be valid UTF-8. Do not change this array
 */
public record Key(byte[] utf8) implements Comparable<Key> {
  public Key {
    if (utf8.length < KvLimits.MIN_KEY_BYTES || utf8.length > KvLimits.MAX_KEY_BYTES) {
      throw new IllegalArgumentException("a key must have %d to %d bytes of UTF-8, not %d"
          .formatted(KvLimits.MIN_KEY_BYTES, KvLimits.MAX_KEY_BYTES, utf8.length));
    }
  }

  /**
   * Creates a key from text.
   *
   * @throws IllegalArgumentException if it is too short or too long
   */
  public static Key of(String text) {
    return new Key(text.getBytes(StandardCharsets.UTF_8));
  }

  /** The lowest key that is not below these bytes. A range may start at empty text, which is no key. */
  public static Key atLeast(byte[] start) {
    return new Key(start.length == 0 ? new byte[1] : start);
  }

  /** The key up to the end of its first <code>{tag}</code>, or the whole key. Keys of the same unit always share a shard. */
  public Key unit() {
    return of(ShardMap.unitOf(toString()));
  }

  @Override
  public int compareTo(Key other) {
    return Arrays.compareUnsigned(utf8, other.utf8);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Key key && Arrays.equals(utf8, key.utf8);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(utf8);
  }

  @Override
  public String toString() {
    return new String(utf8, StandardCharsets.UTF_8);
  }
}
