package io.flotilla.soak.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/** A rule that is checked many times during a run, by any thread. It is undecided if it was never checked. */
public final class Rule {
  private static final int MOST_VIOLATIONS_SHOWN = 5;

  private final String sentence;
  private final String observations;
  private final List<String> violations = new ArrayList<>();
  private long checks;
  private long failures;

  /** @param observations a plural noun for what is checked, such as "events" */
  public Rule(String sentence, String observations) {
    this.sentence = sentence;
    this.observations = observations;
  }

  public synchronized void check(boolean holds, Supplier<String> violation) {
    checks++;
    if (!holds && failures++ < MOST_VIOLATIONS_SHOWN) {
      violations.add(violation.get());
    }
  }

  public synchronized void pass() {
    checks++;
  }

  public void fail(String violation) {
    check(false, () -> violation);
  }

  public synchronized boolean isBroken() {
    return failures > 0;
  }

  public synchronized Finding finding() {
    String count = String.format(Locale.ROOT, "%,d %s", checks, observations);
    if (isBroken()) {
      return Finding.failed(sentence, "broken in %d of %s:%n%s".formatted(failures, count, String.join("\n", violations)));
    }
    return checks == 0 ? Finding.undecided(sentence, count) : Finding.passed(sentence, count);
  }
}
