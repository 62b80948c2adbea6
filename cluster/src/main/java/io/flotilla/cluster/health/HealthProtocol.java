package io.flotilla.cluster.health;

import io.flotilla.codec.Since;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/** The question for another node's conditions. */
public sealed interface HealthProtocol {
  /** The name of the answering actor under the user guardian. */
  String NAME = "health";
  @Since(5)
  record GetConditions(ActorRef<Conditions> replyTo) implements HealthProtocol {}

  @Since(5)
  record Conditions(List<NodeCondition> conditions) implements HealthProtocol {
    public Conditions {
      conditions = List.copyOf(conditions);
    }
  }
}
