package io.flotilla.scenarios.compatibility;

import java.util.concurrent.Callable;

/**
 * One line of {@code formats.txt}, as today's code has it.
 *
 * @param newSample creates the sample for a new line
 * @param roundTrip reads a recorded sample and writes it again. The result must be the same text
 */
record Format(String subject, Callable<String> newSample, RoundTrip roundTrip) {
  interface RoundTrip {
    String of(String sample) throws Exception;
  }

  static Format withoutSample(String subject) {
    return new Format(subject, () -> "", _ -> "");
  }

  /** A format whose sample is what fixed code writes. */
  static Format writtenBy(String subject, Callable<String> writer) {
    return new Format(subject, writer, _ -> writer.call());
  }
}
