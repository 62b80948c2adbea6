package io.flotilla.client;

import java.util.Objects;

/** The call has had no effect, and never will. Every read that fails does so with this exception. */
public sealed class NotAppliedException extends FlotillaException permits ConditionFailedException {
  private static final long serialVersionUID = 1L;

  /** Why the call was not applied. Later versions may add reasons, so a {@code switch} needs a {@code default}. */
  public enum Reason {
    /** No node has served the call within the time limit, or the store is full. A later call may succeed. */
    UNAVAILABLE,
    /** The exception is a {@link ConditionFailedException}. */
    CONDITION_FAILED,
    /** The call breaks a rule or a size limit, or the nodes are too old for it. */
    INVALID,
    /** The call does not fit the stored state: the key of an add has no number, or a semaphore has other permits. */
    CONFLICT,
    /** The token is missing, wrong, expired or revoked. */
    UNAUTHORIZED,
    /** The token's name lacks a permission. */
    FORBIDDEN,
    /** No node has a certificate that the client trusts. */
    UNTRUSTED,
    /** The lease has ended, or could not be renewed in time. */
    LEASE_LOST,
    /** A watch cannot continue, because its id is outside the store's history. */
    HISTORY_LOST,
    /** The function of a transaction has called {@link Transaction#refuse}. */
    REFUSED,
    /** The thread was interrupted while it waited. Its interrupt flag is still set. */
    INTERRUPTED,
    /** The client is closed. */
    CLOSED,
    /** The table does not exist, or is being dropped. */
    NO_TABLE,
    /** The write would add data under a full quota. The message names its prefix, limit and use. */
    QUOTA_EXCEEDED,
    /** Other writers have changed what a transaction read, in each of its runs until the time limit. A later call may succeed. */
    CONTENDED
  }

  private final Reason reason;
  private boolean isAboutShardBorder;

  /** Public for the tests of applications. The cause may be null. */
  public NotAppliedException(Reason reason, String message, Throwable cause) {
    super(message, cause);
    this.reason = Objects.requireNonNull(reason);
  }

  NotAppliedException(Reason reason, String message) {
    this(reason, message, null);
  }

  /** Why the call was not applied. */
  public Reason reason() {
    return reason;
  }

  /** Whether a shard was split inside a range that the batch checks. */
  boolean isAboutShardBorder() {
    return isAboutShardBorder;
  }

  NotAppliedException aboutShardBorder(boolean isSo) {
    isAboutShardBorder = isSo;
    return this;
  }
}
