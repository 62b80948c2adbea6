package io.flotilla.cluster.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Sends commands to the leaders of groups, and queries as their {@link GroupRequest.Kind} allows. It sends lost requests again. So a command may
 * arrive more than once, and the state machine must recognise duplicates. Thread-safe.
 */
@FunctionalInterface
public interface GroupClient {
  /** Sends a request. The result completes within the request's time limit, and exceptionally only on bugs. */
  CompletionStage<GroupReply> send(GroupRequest request);

  /** Creates a client that uses this router. Results complete on the router's thread, so callbacks must not block. */
  static GroupClient of(ActorRef<GroupRouter.Command> router) {
    return request -> {
      CompletableFuture<GroupReply> promise = new CompletableFuture<>();
      router.tell(new GroupRouter.Send(request, promise));
      return promise;
    };
  }
}
