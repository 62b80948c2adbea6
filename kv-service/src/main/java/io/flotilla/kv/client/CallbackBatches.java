package io.flotilla.kv.client;

import com.typesafe.config.Config;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.client.GroupRouter;
import io.flotilla.kv.call.Callbacks;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Gives the router the requests of callbacks together. Otherwise it would send them a few at a time. Thread-safe. */
final class CallbackBatches implements GroupClient {
  private final Callbacks callbacks = new Callbacks(this::flush);
  private final List<GroupRouter.Send> collected = new ArrayList<>();
  private final ActorSystem<GroupRouter.Command> router;

  /** Starts an actor system whose root actor is this router. */
  CallbackBatches(Behavior<GroupRouter.Command> behavior, String systemName, Config config) {
    this.router = ActorSystem.create(Behaviors.intercept(WholeMessages::new, behavior), systemName, config);
  }

  /** If callbacks began at the first reply of a message, each round would cut the batches into smaller ones. */
  private final class WholeMessages extends BehaviorInterceptor<GroupRouter.Command, GroupRouter.Command> {
    WholeMessages() {
      super(GroupRouter.Command.class);
    }

    @Override
    public Behavior<GroupRouter.Command> aroundReceive(TypedActorContext<GroupRouter.Command> context,
        GroupRouter.Command command, ReceiveTarget<GroupRouter.Command> target) {
      return callbacks.together(() -> target.apply(context, command));
    }
  }

  ActorSystem<GroupRouter.Command> system() {
    return router;
  }

  Callbacks callbacks() {
    return callbacks;
  }

  @Override
  public CompletionStage<GroupReply> send(GroupRequest request) {
    GroupRouter.Send send = new GroupRouter.Send(request, new CompletableFuture<>());
    if (!maybeCollect(send)) {
      router.tell(send);
    }
    return send.promise();
  }

  /** A request of another thread must not overtake the collected ones. */
  private synchronized boolean maybeCollect(GroupRouter.Send send) {
    return (callbacks.isInTurn() || !collected.isEmpty()) && collected.add(send);
  }

  private synchronized void flush() {
    if (!collected.isEmpty()) {
      router.tell(new GroupRouter.SendAll(collected));
      collected.clear();
    }
  }
}
