package io.flotilla.bench;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Creates the names of keys. All have the same length, so the length of a request does not depend on its key. */
final class Keys {
  private static final int DIGITS = 9;
  private static final byte[] PREFIX = "bench-".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] COUNTER_PREFIX = "bench-n".getBytes(StandardCharsets.US_ASCII);
  static final int LENGTH = PREFIX.length + DIGITS;

  private Keys() {}

  /** The name of the key with this number, in ASCII. Does not use a formatter, which would cost more than the rest of a request. */
  static byte[] name(int number) {
    return name(PREFIX, number);
  }

  /** Counters have their own keys, because an add refuses the values that puts have left. */
  static byte[] counter(int number) {
    return name(COUNTER_PREFIX, number);
  }

  private static byte[] name(byte[] prefix, int number) {
    byte[] name = Arrays.copyOf(prefix, prefix.length + DIGITS);
    int rest = number;
    for (int i = name.length - 1; i >= prefix.length; i--) {
      name[i] = (byte) ('0' + rest % 10);
      rest /= 10;
    }
    return name;
  }
}
