package io.flotilla.simulation.scenario.zookeeper;

import java.util.Optional;
import java.util.OptionalInt;

/** A request of a client, and what has become of it. */
final class Call {
  final Op op;
  /** Rises in the order in which calls are sent. */
  int number;
  long sessionId;
  /** Its answer must not be older. Except for a local read, this was the tree's zxid when the call was sent. */
  long leastZxid;
  /** Present once the call has changed the tree. */
  Optional<ModelTree.Outcome> effect = Optional.empty();
  /** Present once the client has the answer. */
  OptionalInt error = OptionalInt.empty();
  /** Whether its connection has ended before the answer. */
  boolean isLost;

  Call(Op op) {
    this.op = op;
  }

  boolean isDone() {
    return isLost || error.isPresent();
  }

  boolean hasAnswer(int code) {
    return error.equals(OptionalInt.of(code));
  }

  @Override
  public String toString() {
    return "call %d of session %d, %.200s".formatted(number, sessionId, op);
  }
}
