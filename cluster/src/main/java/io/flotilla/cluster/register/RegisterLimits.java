package io.flotilla.cluster.register;

/**
 * The sizes at which an acceptor acts. Only tests use others than {@link #STANDARD}.
 *
 * @param maxValues an acceptor with so many values has no room for another one
 * @param sweepAfter so many names without a value begin a sweep
 * @param snapshotAfter the fewest changes between two snapshots
 */
public record RegisterLimits(int maxValues, int sweepAfter, int snapshotAfter) {
  public static final RegisterLimits STANDARD = new RegisterLimits(10_000, 1_000, 10_000);

  /** With and without a value. Tombstones pile up while an acceptor is down, because no sweep can remove them then. */
  int maxNames() {
    return 2 * maxValues;
  }
}
