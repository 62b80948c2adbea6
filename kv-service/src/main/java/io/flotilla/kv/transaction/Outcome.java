package io.flotilla.kv.transaction;

import io.flotilla.kv.KvReply;

/** How a program's transaction has ended. */
public sealed interface Outcome<T> {
  /** All writes have taken effect. {@code result} is what the function returned in its last run. */
  record Committed<T>(T result) implements Outcome<T> {}

  /** Nothing was written: the function has refused, a required check does not hold, or the transaction exceeds a limit. */
  record Refused<T>(String reason) implements Outcome<T> {}

  /** Nothing was written. A retry may succeed. */
  record Unavailable<T>(KvReply.Reason reason) implements Outcome<T> {}

  /** All writes or none have taken effect, or will. Only {@code transactOnce} can be repeated safely. */
  record OutcomeUnknown<T>() implements Outcome<T> {}
}
