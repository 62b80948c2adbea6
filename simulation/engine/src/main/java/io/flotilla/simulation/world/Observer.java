package io.flotilla.simulation.world;

import io.flotilla.raft.Step;

/** Sees what happens in a world. It must not change anything, so that an observed run equals an unobserved one. */
public interface Observer {
  Observer NONE = new Observer() {};

  /** {@code service} is the name of the receiving actor; empty for a reply to a client. */
  default void onSent(long id, Node from, Node to, String service, Object message) {}

  /** A message that the network repeats ends twice. */
  default void onEnded(long id, boolean hasArrived) {}

  /** An action of the scenario or a random fault. */
  default void onEvent(String text) {}

  default void onReplica(String group, Step step) {}

  /** A follower has answered a command of its own node. This reply does not pass the network. */
  default void onEarlyAnswer(String node, long index) {}

  default void onClient(String client, String key, Object call, Object outcome) {}

  /** Runs between two steps, where it is safe to cause a fault. */
  default void afterStep() {}
}
