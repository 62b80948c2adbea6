package io.flotilla.cluster.register;

import java.util.List;

/** The outcome of a request to a {@link RegisterClient}. */
public sealed interface RegisterReply {
  record Found(byte[] value, long version) implements RegisterReply {}

  record NotFound() implements RegisterReply {}

  /** The first value has version 1, also after a deletion. Each further write adds 1. */
  record Written(long version) implements RegisterReply {}

  /** {@code existed} is false if the register had no value. */
  record Deleted(boolean existed) implements RegisterReply {}

  /** Not applied: the register has this version, or 0 if it has no value. */
  record VersionMismatch(long version) implements RegisterReply {}

  /** The registers that have a value and the nodes that store them, both in ascending order. */
  record Listed(List<String> names, List<String> acceptors, long epoch) implements RegisterReply {
    public Listed {
      names = List.copyOf(names);
      acceptors = List.copyOf(acceptors);
    }
  }

  /** Not applied: the name or the version breaks a rule. */
  record Invalid(String message) implements RegisterReply {}

  /** Not applied: the value has more than {@link RegisterRequest#MAX_VALUE_BYTES}. */
  record TooLarge(int valueBytes) implements RegisterReply {}

  /** Not applied. The same request may succeed later. */
  record NotApplied(Reason reason) implements RegisterReply {}

  /** The write may have been applied, or may still be applied later. */
  record OutcomeUnknown() implements RegisterReply {}

  /** Why a request was not applied. */
  enum Reason {
    NO_QUORUM("too few of the nodes that store the registers responded in time"),
    CONTENDED("other requests for this register came first until the time was up"),
    OVERLOADED("overloaded: too many requests for registers in progress"),
    TOO_MANY_NAMES("a cluster has at most 10,000 registers; delete unused ones first"),
    DISKS_FULL("the disks of too many nodes that store the registers are full"),
    TOO_MANY_TOMBSTONES("too many deleted registers are still stored; they are removed once all their nodes respond");

    private final String message;

    Reason(String message) {
      this.message = message;
    }

    public String message() {
      return message;
    }
  }
}
