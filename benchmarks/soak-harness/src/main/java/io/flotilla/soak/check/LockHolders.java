package io.flotilla.soak.check;

import java.util.function.BooleanSupplier;

/** Checks the holders of one lock. A holder counts for as long as its client says that the lease cannot have expired. */
public final class LockHolders {
  private final Rule rule;
  private long lastToken;
  private BooleanSupplier lastIsHeld = () -> false;

  /** {@code lock} is the subject of the rule's sentence. */
  public LockHolders(String lock) {
    rule = new Rule(lock + " never has two holders, and its tokens rise", "acquisitions");
  }

  /** Records a new holder. Once {@code isHeld} is false, it must stay false. */
  public synchronized void onAcquired(long token, BooleanSupplier isHeld) {
    boolean formerIsHeld = lastIsHeld.getAsBoolean();
    if (!isHeld.getAsBoolean()) {
      return; // The answer came so late that a later holder may already have been reported.
    }
    long formerToken = lastToken;
    rule.check(!formerIsHeld && token > formerToken,
        () -> "the token %d %s the token %d".formatted(token, formerIsHeld ? "was held together with" : "came after", formerToken));
    lastToken = token;
    lastIsHeld = isHeld;
  }

  public Rule rule() {
    return rule;
  }
}
