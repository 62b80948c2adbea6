package io.flotilla.soak.check;

/**
 * The result of one check.
 *
 * @param rule what must hold, as a sentence
 * @param evidence how much was checked, or what has gone wrong. It may have several lines
 */
public record Finding(String rule, Result result, String evidence) {
  /** Only {@code PASSED} is a pass. */
  public enum Result { PASSED, FAILED, UNDECIDED }

  public static Finding passed(String rule, String evidence) {
    return new Finding(rule, Result.PASSED, evidence);
  }

  public static Finding failed(String rule, String evidence) {
    return new Finding(rule, Result.FAILED, evidence);
  }

  public static Finding undecided(String rule, String evidence) {
    return new Finding(rule, Result.UNDECIDED, evidence);
  }

  public boolean hasPassed() {
    return result == Result.PASSED;
  }
}
