package io.flotilla.port.budget;

/** One connection in a {@link FairBudget}. It needs no closing, because only its shares hold memory. Thread-safe. */
public final class Account {
  private final FairBudget budget;
  private volatile User user;
  /** What is left of the allowance. */
  long spareBytes;

  Account(FairBudget budget, User user, long allowanceBytes) {
    this.budget = budget;
    this.user = user;
    spareBytes = allowanceBytes;
  }

  /** A share that has bytes beyond the allowance counts for the former user until it has released them. */
  public void logIn(User proved) {
    user = proved;
  }

  /** For memory that never waits for the client. */
  public Share newShare() {
    return newShare(() -> { });
  }

  /**
   * A share that the budget may close if its client stalls.
   *
   * @param onStalled runs after that, on any thread. It must not block, and must make the caller drop the memory
   */
  public Share newShare(Runnable onStalled) {
    return new Share(budget, this, onStalled);
  }

  boolean isOfStranger() {
    return user instanceof User.Stranger;
  }

  /** Equal for the accounts that count together. */
  Object owner() {
    return user instanceof User.Named named ? named : this;
  }
}
