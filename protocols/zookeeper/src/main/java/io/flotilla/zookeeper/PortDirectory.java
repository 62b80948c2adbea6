package io.flotilla.zookeeper;

import io.flotilla.cluster.Asks;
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
  private static final String ACTOR = "zookeeper-port-directory";
  private static final Duration ASK_LIMIT = Duration.ofSeconds(1);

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
    }), ACTOR);
    return new PortDirectory(node);
  }

  /** All nodes that this node knows, ordered by id. */
  public CompletionStage<List<OfNode>> askAll() {
    return Asks.gather(node.directory().latest().addresses().entrySet().stream()
        .map(known -> ask(known.getKey(), known.getValue())));
  }

  /** Another node may answer at the address, if nodes have just moved. */
  private CompletionStage<OfNode> ask(String id, String systemAddress) {
    return Asks.maybeAsk(node.system(), node.actors().<GetPort>service(systemAddress, ACTOR), GetPort::new, ASK_LIMIT)
        .thenApply(answer -> answer.filter(port -> port.id().equals(id)).orElse(new OfNode(id, false, Optional.empty())));
  }
}
