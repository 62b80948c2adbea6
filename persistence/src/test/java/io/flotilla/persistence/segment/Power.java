package io.flotilla.persistence.segment;

/** Counts the changes of the fake disk, and ends the process at one of them. */
final class Power {
  /** An {@link Error}, so that no code under test handles it. */
  static final class Crash extends Error {
    Crash() {
      super(null, null, false, false);
    }
  }

  private long stepsLeft = Long.MAX_VALUE;

  void crashAfter(long steps) {
    stepsLeft = steps;
  }

  void step() {
    if (stepsLeft-- <= 0) {
      throw new Crash();
    }
  }
}
