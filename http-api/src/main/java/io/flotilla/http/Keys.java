package io.flotilla.http;

import io.flotilla.kv.Key;
import io.flotilla.kv.KvLimits;

/** Keys in requests. */
public final class Keys {
  private Keys() {}

  /**
   * Checks the length and creates the key.
   *
   * @param what names the part of the request in the error message
   */
  public static Key of(String what, byte[] utf8) {
    if (utf8.length < KvLimits.MIN_KEY_BYTES || utf8.length > KvLimits.MAX_KEY_BYTES) {
      throw Problem.badRequest("%s: %d bytes of UTF-8, must be %d to %d"
          .formatted(what, utf8.length, KvLimits.MIN_KEY_BYTES, KvLimits.MAX_KEY_BYTES)).refused();
    }
    return new Key(utf8);
  }
}
