package io.flotilla.etcd.store;

import java.util.Arrays;

/** The keys from {@code start} to before {@code end}, ordered by their unsigned bytes. An empty end stands for no end. */
public record KeySpan(byte[] start, byte[] end) {
  private static final byte[] NO_END = {};

  public static final KeySpan ALL = new KeySpan(new byte[0], NO_END);

  /** As in etcd's requests: an empty {@code rangeEnd} means one key, and a zero byte means all keys from this one on. */
  public static KeySpan of(byte[] key, byte[] rangeEnd) {
    if (rangeEnd.length == 0) {
      return only(key);
    }
    return new KeySpan(key, rangeEnd.length == 1 && rangeEnd[0] == 0 ? NO_END : rangeEnd);
  }

  public static KeySpan only(byte[] key) {
    return new KeySpan(key, successorOf(key));
  }

  public static KeySpan ofPrefix(byte[] prefix) {
    for (int last = prefix.length - 1; last >= 0; last--) {
      if (prefix[last] != (byte) 0xFF) {
        byte[] end = Arrays.copyOf(prefix, last + 1);
        end[last]++;
        return new KeySpan(prefix, end);
      }
    }
    return new KeySpan(prefix, NO_END);
  }

  public static byte[] successorOf(byte[] key) {
    return Arrays.copyOf(key, key.length + 1);
  }

  public boolean hasEnd() {
    return end.length > 0;
  }

  public boolean isEmpty() {
    return !contains(start);
  }

  public boolean isOneKey() {
    return end.length == start.length + 1 && end[start.length] == 0
        && Arrays.equals(start, 0, start.length, end, 0, start.length);
  }

  public boolean contains(byte[] key) {
    return Arrays.compareUnsigned(key, start) >= 0 && (!hasEnd() || Arrays.compareUnsigned(key, end) < 0);
  }

  public boolean contains(KeySpan other) {
    return contains(other.start) && (!hasEnd() || (other.hasEnd() && Arrays.compareUnsigned(other.end, end) <= 0));
  }

  public KeySpan from(byte[] key) {
    return new KeySpan(key, end);
  }

  public KeySpan after(byte[] key) {
    return from(successorOf(key));
  }

  public long sizeBytes() {
    return (long) start.length + end.length;
  }
}
