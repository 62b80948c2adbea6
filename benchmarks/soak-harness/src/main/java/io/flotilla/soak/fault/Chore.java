package io.flotilla.soak.fault;

/** What the operator does while the faults of a round are in progress. */
public sealed interface Chore {
  record Nothing() implements Chore {}

  record AddFourth() implements Chore {}

  record RemoveFourth() implements Chore {}

  record MoveShard(String key) implements Chore {}

  record BackUp() implements Chore {}

  /** Empty for {@link Nothing}. */
  default String description() {
    return switch (this) {
      case Nothing _ -> "";
      case AddFourth _ -> "n4 joins";
      case RemoveFourth _ -> "n4 is drained and removed";
      case MoveShard(String key) -> "the shard of " + key + " moves";
      case BackUp _ -> "backup";
    };
  }
}
