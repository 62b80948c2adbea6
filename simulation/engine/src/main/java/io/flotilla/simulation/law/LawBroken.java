package io.flotilla.simulation.law;

/** A simulation has found a broken law. */
@SuppressWarnings("deprecation")
public final class LawBroken extends io.flotilla.simulation.LawBroken {
  private static final long serialVersionUID = 1;

  public LawBroken(String law, String how) {
    super(law, how);
  }

  public LawBroken(String law, AssertionError how) {
    super(law, how);
  }

  /** The name of the law, as in the paper if the law is from there. */
  @Override
  public String law() {
    return super.law();
  }

  /** Requires that the run has a property. */
  public static void require(boolean holds, String law, String format, Object... values) {
    if (!holds) {
      throw new LawBroken(law, format.formatted(values));
    }
  }
}
