package io.flotilla.zookeeper;

import io.flotilla.cluster.NodeQuestions.Target;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.codec.Since;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Asks the nodes for their ZooKeeper ports, which the registry does not store. Needs no majority. Thread-safe. */
public final class PortDirectory {
  private static final Target<GetPort, OfNode> DIRECTORY = Target.always("zookeeper-port-directory", Duration.ofSeconds(1));

  @Since(2)
  public record GetPort(ActorRef<OfNode> replyTo) {}

  /**
   * The port of one node.
   *
   * @param address {@code host:port}. Empty if the port is off, or if the node has not answered
   */
  @Since(2)
  public record OfNode(String id, boolean answered, Optional<String> address) {}

  private final NodeContext node;

  private PortDirectory(NodeContext node) {
    this.node = node;
  }

  /** A node without the port must start it too. Otherwise the others could not tell that node from a dead one. */
  public static PortDirectory start(NodeContext node, Optional<String> address) {
    OfNode own = new OfNode(node.self().id(), true, address);
    node.spawn(Behaviors.<GetPort>receiveMessage(question -> {
      question.replyTo().tell(own);
      return Behaviors.same();
    }), DIRECTORY.actor());
    return new PortDirectory(node);
  }

  /** All nodes that this node knows, ordered by id. Another node may answer at an address, if nodes have just moved. */
  public CompletionStage<List<OfNode>> askAll() {
    return node.questions().askAll(DIRECTORY, GetPort::new).thenApply(answers -> answers.keySet().stream()
        .map(id -> answers.get(id).ifAnswered().filter(port -> port.id().equals(id)).orElse(new OfNode(id, false, Optional.empty()))).toList());
  }
}
