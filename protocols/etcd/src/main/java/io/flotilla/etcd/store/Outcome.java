package io.flotilla.etcd.store;

import java.util.List;

/** The result of a {@link Write}. It has no keys and no values, so it is small enough for a session to remember. */
public sealed interface Outcome extends EtcdReply {
  /**
   * A transaction has run.
   *
   * @param start the position of its first operation
   * @param branches whether the conditions have held, for it and for each nested transaction that has run
   * @param changes how many keys each of the other operations has changed
   */
  record Executed(Position start, List<Boolean> branches, List<Integer> changes) implements Outcome {
    public boolean hasHeld() {
      return branches.getFirst();
    }

    /** That of the store afterwards. */
    public long revision() {
      for (int count : changes) {
        if (count > 0) {
          return start.revision();
        }
      }
      return start.revision() - 1;
    }
  }

  record Accepted(long revision) implements Outcome {}

  record LeaseFound(long revision, long ttlSeconds, long remainingMillis) implements Outcome {}

  record LeaseMissing(long revision) implements Outcome {}

  /** Nothing has changed. A query can have this reply too. */
  record Refused(Reason reason) implements Outcome {}

  enum Reason { KEY_NOT_FOUND, LEASE_NOT_FOUND, LEASE_EXISTS, COMPACTED, FUTURE_REVISION, TOO_MANY_KEYS,
      TOO_MANY_LEASES, NOT_PERMITTED, CLOSED }
}
