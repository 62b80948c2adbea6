package io.flotilla.etcd.store;

/**
 * The latest attempt to load the store.
 *
 * @param attempt a random number of the client. Each step names it, so a late step of another attempt has no effect
 * @param source names what is loaded, so that a client can recognise its own finished work
 * @param loaded the number of leases and keys so far
 * @param highestRevision of the loaded keys
 */
public record Import(long attempt, String source, Phase phase, long loaded, byte[] lastKey, long highestRevision) {
  static final Import NONE = new Import(0, "", Phase.NONE, 0, new byte[0], 0);

  public enum Phase { NONE, LOADING, FINISHED }

  /** While it is loading, the store serves no client. */
  public boolean isLoading() {
    return phase == Phase.LOADING;
  }

  Import withPhase(Phase next) {
    return new Import(attempt, source, next, loaded, lastKey, highestRevision);
  }

  Import with(Saved saved) {
    return saved instanceof Saved.SavedEntry entry
        ? new Import(attempt, source, phase, loaded + 1, entry.key(), Math.max(highestRevision, entry.modRevision()))
        : new Import(attempt, source, phase, loaded + 1, lastKey, highestRevision);
  }
}
