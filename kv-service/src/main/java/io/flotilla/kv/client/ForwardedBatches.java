package io.flotilla.kv.client;

import io.flotilla.cluster.Background;
import io.flotilla.kv.KvAnswer;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.WriteCommand;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The actor that coordinates the batches which the {@link HotKeyForwarder}s of other nodes send to this one. */
final class ForwardedBatches {
  static final String NAME = "forwarded-batches";

  /** The senders coordinate further ones themselves. */
  private static final int MAX_IN_PROGRESS = 1024;
  private static final ForwardProtocol.Outcome NO_RESULT = new ForwardProtocol.Outcome(Optional.empty());

  private final RoutedClient client;
  private final Semaphore room = new Semaphore(MAX_IN_PROGRESS);

  private ForwardedBatches(RoutedClient client) {
    this.client = client;
  }

  static Behavior<ForwardProtocol.Question> create(RoutedClient client) {
    ForwardedBatches batches = new ForwardedBatches(client);
    return Behaviors.receiveMessage(question -> {
      switch (question) {
        case ForwardProtocol.Coordinate(var command, var replyTo) -> batches.coordinate(command, replyTo);
        case ForwardProtocol.Ping(var replyTo) -> replyTo.tell(NO_RESULT);
      }
      return Behaviors.same();
    });
  }

  private void coordinate(WriteCommand command, ActorRef<ForwardProtocol.Outcome> replyTo) {
    if (!room.tryAcquire()) {
      replyTo.tell(NO_RESULT);
      return;
    }
    Background.watch("A forwarded batch", CompletableFuture.completedFuture(command).thenCompose(client::coordinate)
        .whenComplete((_, _) -> room.release()).thenAccept(answer -> replyTo.tell(outcomeOf(answer))));
  }

  /** That this node's attempts have failed says nothing about the sender's. */
  private static ForwardProtocol.Outcome outcomeOf(KvAnswer answer) {
    boolean isFinal = !(answer instanceof KvReply.Unavailable || answer instanceof KvReply.OutcomeUnknown);
    return isFinal ? new ForwardProtocol.Outcome(Optional.of(answer)) : NO_RESULT;
  }
}
