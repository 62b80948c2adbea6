package io.flotilla.files.namespace;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Builds the keys of the namespace's trees. Their order is that of unsigned bytes. */
final class KeyBytes {
  static final byte[] NONE = {};

  private KeyBytes() {}

  static byte[] of(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  static byte[] of(long number) {
    return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
  }

  static byte[] of(long first, int second) {
    return ByteBuffer.allocate(Long.BYTES + Integer.BYTES).putLong(first).putInt(second).array();
  }

  static String text(byte[] key) {
    return new String(key, StandardCharsets.UTF_8);
  }

  static byte[] join(byte[] first, byte[] second) {
    return ByteBuffer.allocate(first.length + second.length).put(first).put(second).array();
  }

  /** The lowest key above this one. */
  static byte[] after(byte[] key) {
    return Arrays.copyOf(key, key.length + 1);
  }

  /** A key above all texts with this prefix, and below all later ones. UTF-8 never has the byte 0xFF. */
  static byte[] afterAllWith(byte[] prefix) {
    return join(prefix, new byte[] {(byte) 0xFF});
  }

  /** -1 if there is none. */
  static int indexOfZero(byte[] key) {
    for (int i = 0; i < key.length; i++) {
      if (key[i] == 0) {
        return i;
      }
    }
    return -1;
  }

  static byte[] max(byte[] one, byte[] other) {
    return Arrays.compareUnsigned(one, other) >= 0 ? one : other;
  }

  static boolean startsWith(byte[] key, byte[] prefix) {
    return key.length >= prefix.length && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
  }
}
