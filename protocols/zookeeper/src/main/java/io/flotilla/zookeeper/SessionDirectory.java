package io.flotilla.zookeeper;

import io.flotilla.cluster.NodeQuestions.Target;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.codec.Level;
import io.flotilla.codec.Since;
import io.flotilla.zookeeper.gateway.Gateway;
import io.flotilla.zookeeper.gateway.SessionClient;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Asks the nodes for the clients of sessions, which the tree does not store. Thread-safe. */
public final class SessionDirectory {
  private static final Target<FindClients, FoundClients> DIRECTORY = Target.since(Level.FLOOR, "zookeeper-session-directory", Duration.ofSeconds(1));

  @Since(5)
  public record FindClients(List<Long> sessionIds, ActorRef<FoundClients> replyTo) {
    public FindClients {
      sessionIds = List.copyOf(sessionIds);
    }
  }

  @Since(5)
  public record FoundClients(List<SessionClient> clients) {
    public FoundClients {
      clients = List.copyOf(clients);
    }
  }

  private final NodeContext node;

  private SessionDirectory(NodeContext node) {
    this.node = node;
  }

  /** A node without the port must start it too. Otherwise the others would wait for its answer. */
  public static SessionDirectory start(NodeContext node, Optional<Gateway> gateway) {
    node.spawn(Behaviors.<FindClients>receiveMessage(question -> {
      Consumer<List<SessionClient>> answer = clients -> question.replyTo().tell(new FoundClients(clients));
      gateway.ifPresentOrElse(own -> own.findClients(question.sessionIds(), answer), () -> answer.accept(List.of()));
      return Behaviors.same();
    }), DIRECTORY.actor());
    return new SessionDirectory(node);
  }

  /**
   * The clients by the ids of their sessions. A session is missing if it has no connection, or its node has not
   * answered. Until all nodes know the question, only this one is asked.
   */
  public CompletionStage<Map<Long, SessionClient>> find(List<Long> sessionIds) {
    BinaryOperator<SessionClient> newer = BinaryOperator.maxBy(Comparator.comparingLong(SessionClient::epoch));
    return node.questions().askAll(DIRECTORY, replyTo -> new FindClients(sessionIds, replyTo))
        .thenApply(answers -> answers.values().stream().flatMap(answer -> answer.ifAnswered().stream()).flatMap(found -> found.clients().stream())
            .collect(Collectors.toMap(SessionClient::sessionId, client -> client, newer)));
  }
}
