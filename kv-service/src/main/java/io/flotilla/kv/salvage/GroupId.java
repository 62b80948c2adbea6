package io.flotilla.kv.salvage;

import java.util.Comparator;

/** Identifies a group. Its name may be used again once it is removed, but then with a higher generation. */
public record GroupId(String name, long generation) implements Comparable<GroupId> {
  private static final Comparator<GroupId> ORDER =
      Comparator.comparing(GroupId::name).thenComparingLong(GroupId::generation);

  @Override
  public int compareTo(GroupId other) {
    return ORDER.compare(this, other);
  }
}
