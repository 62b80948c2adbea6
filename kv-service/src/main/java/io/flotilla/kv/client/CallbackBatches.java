package io.flotilla.kv.client;

import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.client.GroupRouter;
import io.flotilla.kv.call.Callbacks;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;

/** Gives the router the requests of callbacks together. Otherwise it would send them a few at a time. Thread-safe. */
final class CallbackBatches implements GroupClient {
  private final ActorRef<GroupRouter.Command> router;
  private final Callbacks callbacks = new Callbacks(this::flush);
  private final List<GroupRouter.Send> collected = new ArrayList<>();

  CallbackBatches(ActorRef<GroupRouter.Command> router) {
    this.router = router;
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
