package io.flotilla.etcd.store;

import io.flotilla.codec.Since;
import java.util.List;

/** What a gateway asks the group to do for one request. The result is an {@link Outcome}. */
public sealed interface Write permits Transaction, Write.Compact, Write.Grant, Write.Revoke, Write.Renew, Write.Inspect,
    Write.Restricted {
  /**
   * Raises the floor. The sweep follows after the delay, or after up to twice that time if an earlier floor still
   * waits.
   */
  record Compact(long revision, long delayMillis) implements Write {}

  record Grant(long lease, long ttlSeconds) implements Write {}

  /** Each key of the lease must be in one of the {@code permitted} spans. */
  record Revoke(long lease, List<KeySpan> permitted) implements Write {}

  record Renew(long lease) implements Write {}

  /** Changes nothing. It is a write because only commands know the group's time. */
  record Inspect(long lease) implements Write {}

  /**
   * A transaction that may attach keys only to leases whose keys are all in the {@code permitted} spans. Otherwise a
   * user could add a key to another user's lease, and that user could no longer revoke it.
   */
  @Since(5)
  record Restricted(Transaction transaction, List<KeySpan> permitted) implements Write {
    @Override
    public long sizeBytes() {
      long bytes = transaction.sizeBytes();
      for (KeySpan span : permitted) {
        bytes += span.sizeBytes();
      }
      return bytes;
    }

    @Override
    public boolean addsData() {
      return transaction.addsData();
    }

    @Override
    public boolean isHeavy() {
      return transaction.isHeavy();
    }
  }

  /** About its size in a command. */
  default long sizeBytes() {
    return 32;
  }

  /** Whether a full group must refuse it. */
  default boolean addsData() {
    return this instanceof Grant
        || (this instanceof Transaction transaction && transaction.has(Operation.Put.class::isInstance));
  }

  /**
   * Whether its work is limited only by the {@link Bounds}, and not by its own size. Such a write gets a command of its
   * own.
   */
  default boolean isHeavy() {
    return this instanceof Revoke || (this instanceof Transaction transaction && transaction.has(operation -> switch (operation) {
      case Operation.Put put -> put.keepsValue();
      case Operation.Delete(var keys) -> !keys.isOneKey();
      case Operation.Read _ -> false;
      case Transaction nested -> !nested.conditions().isEmpty() && !nested.conditions().stream().allMatch(Condition::isLight);
    }));
  }
}
