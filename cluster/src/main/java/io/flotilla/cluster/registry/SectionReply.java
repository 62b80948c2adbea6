package io.flotilla.cluster.registry;

import java.util.Optional;

/** The outcome of a request to a section of {@code meta}. */
public sealed interface SectionReply<T> {
  record Answered<T>(T value) implements SectionReply<T> {}

  /** The group has not answered in time. A command may have been applied. */
  record Silent<T>() implements SectionReply<T> {}

  /** Nothing was sent to the section. */
  record LevelTooLow<T>(int needed, int level) implements SectionReply<T> {
    /** {@code subject} ends with its verb, as in "quotas need". */
    public String text(String subject) {
      return "%s level %d, but the cluster is at level %d; run: flotilla upgrade finish".formatted(subject, needed, level);
    }
  }

  /** Empty if the group is silent, or lacks the section. */
  default Optional<T> ifAnswered() {
    return this instanceof Answered<T>(T value) ? Optional.of(value) : Optional.empty();
  }

  /** Empty only if the group is silent. */
  default Optional<T> orBelowLevel(T initial) {
    return this instanceof LevelTooLow ? Optional.of(initial) : ifAnswered();
  }
}
