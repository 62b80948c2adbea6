package io.flotilla.simulation.law;

/** A simulation has found a broken law. */
public final class LawBroken extends AssertionError {
  private static final long serialVersionUID = 1;

  private final String law;

  public LawBroken(String law, String how) {
    super(law + ": " + how);
    this.law = law;
  }

  public LawBroken(String law, AssertionError how) {
    super(how.getMessage(), how);
    this.law = law;
  }

  /** The name of the law, as in the paper if the law is from there. */
  public String law() {
    return law;
  }

  /** Requires that the run has a property. */
  public static void require(boolean holds, String law, String format, Object... values) {
    if (!holds) {
      throw new LawBroken(law, format.formatted(values));
    }
  }
}
