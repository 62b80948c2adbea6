package io.flotilla.scenarios.clients;

import java.nio.charset.StandardCharsets;

/** Values in these tests are text. */
final class Texts {
  private Texts() {}

  static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
