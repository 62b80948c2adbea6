package io.flotilla.client;

import io.flotilla.client.internal.JsonObject;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Nothing was applied, because a condition or a check does not hold, or because an add would pass its bound. */
public final class ConditionFailedException extends NotAppliedException {
  private static final long serialVersionUID = 1L;
  private static final int NONE = -1;

  private final long version;
  private final long revision;
  private final boolean hasNumber;
  private final long number;
  private final int failedCheck;
  private final int failedOperation;

  ConditionFailedException(String message, JsonObject problem) {
    super(Reason.CONDITION_FAILED, message);
    this.version = problem.number("version", 0);
    this.revision = problem.number("revision", 0);
    this.hasNumber = problem.has("value");
    this.number = problem.number("value", 0);
    this.failedCheck = (int) problem.number("failedCheck", NONE);
    this.failedOperation = (int) problem.number("failedOp", NONE);
  }

  /** The key's current version. It is 0 if the key does not exist, after an add, and for a check of a lock or range. */
  public long version() {
    return version;
  }

  /** The revision of the key's last change. It is 0 if the key does not exist, and for a check of a lock or range. */
  public long revision() {
    return revision;
  }

  /** The number in the key, if an add would pass its bound. */
  public OptionalLong number() {
    return hasNumber ? OptionalLong.of(number) : OptionalLong.empty();
  }

  /** The index of the batch's check that does not hold, from 0. */
  public OptionalInt failedCheck() {
    return failedCheck == NONE ? OptionalInt.empty() : OptionalInt.of(failedCheck);
  }

  /** The index of the batch's operation whose condition does not hold, from 0. */
  public OptionalInt failedOperation() {
    return failedOperation == NONE ? OptionalInt.empty() : OptionalInt.of(failedOperation);
  }
}
