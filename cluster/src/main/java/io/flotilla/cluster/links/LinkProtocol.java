package io.flotilla.cluster.links;

import io.flotilla.cluster.Asks;
import io.flotilla.codec.Since;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/** The question for a node's link port, and for the way by which it reaches the other nodes. */
public sealed interface LinkProtocol {
  /** The name of the answering actor under the user guardian. A node without links does not have it. */
  String NAME = "links";

  @Since(4)
  record GetLinks(ActorRef<Links> replyTo) implements LinkProtocol {}

  /**
   * The answer of one node.
   *
   * @param isLinked by the addresses that the node has recently sent to, whether the link to that address works
   */
  @Since(4)
  record Links(int port, SortedMap<String, Boolean> isLinked) implements LinkProtocol {
    public Links {
      isLinked = Collections.unmodifiableSortedMap(new TreeMap<>(isLinked));
    }
  }

  /**
   * Asks the node at this address. Pekko is first asked whether the actor exists, because an older program would log the
   * question as a message that it cannot read. So links need no level.
   *
   * @return empty if the node has no links, or one of the two answers takes longer than {@code limit}
   */
  static CompletionStage<Optional<Links>> ask(ActorSystem<?> system, String address, Duration limit) {
    String path = "pekko://%s@%s/user/%s".formatted(system.name(), address, NAME);
    return system.classicSystem().actorSelection(path).resolveOne(limit)
        .thenCompose(actor -> Asks.<GetLinks, Links>maybeAsk(system, Adapter.toTyped(actor), GetLinks::new, limit))
        .exceptionally(_ -> Optional.empty());
  }
}
