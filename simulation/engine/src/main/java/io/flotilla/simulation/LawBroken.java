package io.flotilla.simulation;

/**
 * The former name of {@link io.flotilla.simulation.law.LawBroken}. It is its superclass, so that older tests still catch it.
 *
 * @deprecated use {@link io.flotilla.simulation.law.LawBroken}
 */
@Deprecated
public class LawBroken extends AssertionError {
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

  public String law() {
    return law;
  }

  public static void require(boolean holds, String law, String format, Object... values) {
    io.flotilla.simulation.law.LawBroken.require(holds, law, format, values);
  }
}
