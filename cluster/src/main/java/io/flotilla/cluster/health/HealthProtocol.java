package io.flotilla.cluster.health;

import io.flotilla.codec.Since;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/** The question for another node's conditions. */
public sealed interface HealthProtocol {
  /** The name of the answering actor under the user guardian. */
  String NAME = "health";
  int LEVEL = 5;
  /** Below this level, a stopping node does not answer. So nodes of every release take it for down. */
  int LEVEL_OF_STOPPING = 7;

  @Since(LEVEL)
  record GetConditions(ActorRef<Conditions> replyTo) implements HealthProtocol {}

  @Since(LEVEL)
  record Conditions(List<NodeCondition> conditions) implements HealthProtocol {
    public Conditions {
      conditions = List.copyOf(conditions);
    }
  }
}
