package io.flotilla.kv;

import java.util.UUID;

/**
 * Identifies what one attempt of a transaction does in one group. Parts are ordered by their deadlines.
 *
 * @param generation tells the group from earlier and later groups with the same id
 * @param deadlineMillis after this time of the group, the part can no longer vote yes. So the group need not remember its vote forever
 */
public record Part(UUID transaction, String group, long generation, long deadlineMillis) implements Comparable<Part> {
  @Override
  public int compareTo(Part other) {
    return deadlineMillis == other.deadlineMillis ? transaction.compareTo(other.transaction) : Long.compare(deadlineMillis, other.deadlineMillis);
  }
}
