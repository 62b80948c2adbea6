package io.flotilla.soak.load;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Arrays;
import java.util.SplittableRandom;

/** Gives the short texts of a history real sizes. A stored value begins with its text, and the text determines all other bytes. */
final class Values {
  private static final int MOST_TEXT_BYTES = 64;

  private Values() {}

  static byte[] of(String text) {
    SplittableRandom random = new SplittableRandom(text.hashCode());
    byte[] head = (text + "\n").getBytes(ISO_8859_1);
    byte[] value = new byte[head.length + paddingBytes(random)];
    random.nextBytes(value);
    System.arraycopy(head, 0, value, 0, head.length);
    return value;
  }

  /** Damaged bytes give a text that no client has written, so the history is not linearizable. */
  static String textOf(byte[] value) {
    String text = new String(value, 0, Math.min(value.length, MOST_TEXT_BYTES), ISO_8859_1).split("\n", 2)[0];
    return Arrays.equals(value, of(text)) ? text : value.length + " damaged bytes";
  }

  private static int paddingBytes(SplittableRandom random) {
    int perMille = random.nextInt(1000);
    if (perMille < 5) {
      return random.nextInt(100_000, 1_000_000);
    }
    if (perMille < 50) {
      return random.nextInt(10_000, 100_000);
    }
    return perMille < 500 ? random.nextInt(2_000, 10_000) : random.nextInt(8, 256);
  }
}
