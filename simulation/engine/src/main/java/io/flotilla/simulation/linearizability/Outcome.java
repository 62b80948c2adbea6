package io.flotilla.simulation.linearizability;

/** The outcome of a call, as far as the client knows it. */
public sealed interface Outcome {
  /** The store reported the result. */
  sealed interface Answered extends Outcome {}

  /** A put, append or cas was applied, and gave the key this version. */
  record Written(long version) implements Answered {}

  record Deleted(boolean existed) implements Answered {}

  /** A get found this value. */
  record Found(String value, long version) implements Answered {}

  /** A get found that the key is absent. */
  record Absent() implements Answered {}

  /** A cas was not applied, because the key had this version. */
  record VersionDiffers(long version) implements Answered {}

  /** The store guarantees that the operation was not applied and never will be. */
  record NotApplied() implements Outcome {}

  /** The outcome is unknown. The operation may take effect once, at any time after the call, or never. */
  record Unknown() implements Outcome {}
}
