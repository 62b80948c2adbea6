package io.flotilla.raft;

/** Checks invariants, also in production. A replica that breaks one stops. Otherwise it could spread the damage. */
public final class Checks {
  private Checks() {}

  /**
   * Asserts one fact.
   *
   * @throws BrokenInvariant if {@code fact} is false
   */
  public static void check(boolean fact, String format, Object... values) {
    if (!fact) {
      throw broken(format, values);
    }
  }

  /** The same for numbers. It allocates nothing while the fact holds. */
  public static void check(boolean fact, String format, long first, long second) {
    if (!fact) {
      throw broken(format, first, second);
    }
  }

  public static void check(boolean fact, String format, long first, long second, long third) {
    if (!fact) {
      throw broken(format, first, second, third);
    }
  }

  private static BrokenInvariant broken(String format, Object... values) {
    return new BrokenInvariant("Broken invariant: " + format.formatted(values));
  }
}
