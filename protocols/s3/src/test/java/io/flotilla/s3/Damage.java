package io.flotilla.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.s3.wire.S3Exception;
import java.util.SplittableRandom;
import org.assertj.core.api.ThrowingConsumer;

/** Seeded random damage for the input of parsers. Each character stands for one byte. */
final class Damage {
  private static final String SYNTAX = "%/?&=+-;:,<>\"\r\n 0189afF";

  private Damage() {}

  /**
   * Gives damaged forms of a text to the check, which may accept one, or refuse it as the client's fault.
   *
   * @return how many were refused
   */
  static int countRefusals(String text, int rounds, ThrowingConsumer<String> check) {
    int refusals = 0;
    for (int seed = 0; seed < rounds; seed++) {
      String damaged = of(text, new SplittableRandom(seed));
      try {
        check.accept(damaged);
      } catch (S3Exception refused) {
        assertThat(refused.error().status()).as("seed %d", seed).isBetween(400, 499);
        refusals++;
      } catch (RuntimeException | AssertionError failure) {
        throw new AssertionError("seed " + seed, failure);
      }
    }
    return refusals;
  }

  private static String of(String text, SplittableRandom random) {
    StringBuilder damaged = new StringBuilder(text);
    for (int edits = random.nextInt(1, 4); edits > 0 && !damaged.isEmpty(); edits--) {
      int at = random.nextInt(damaged.length());
      int end = Math.min(damaged.length(), at + random.nextInt(1, 20));
      char c = random.nextBoolean() ? SYNTAX.charAt(random.nextInt(SYNTAX.length())) : (char) random.nextInt(256);
      switch (random.nextInt(6)) {
        case 0 -> damaged.insert(at, c);
        case 1 -> damaged.delete(at, end);
        case 2 -> damaged.insert(at, damaged.substring(at, end));
        case 3 -> damaged.setLength(at);
        default -> damaged.setCharAt(at, c);
      }
    }
    return damaged.toString();
  }
}
