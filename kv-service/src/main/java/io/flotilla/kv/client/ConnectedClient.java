package io.flotilla.kv.client;

import io.flotilla.cluster.client.GroupRouter;
import io.flotilla.cluster.register.RegisterClient;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.call.OpenCalls;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;

/** A client with its own actor system. The system's root actor is the router. */
final class ConnectedClient extends GuardedClient {
  private static final long CLOSE_SECONDS = 10;

  private final ActorSystem<GroupRouter.Command> system;
  private final OpenCalls calls;
  private volatile boolean closed;

  ConnectedClient(ActorSystem<GroupRouter.Command> system, KvClient router, Supplier<RegisterClient> startProposer,
      Executor callbacks) {
    super(router, startProposer, callbacks);
    this.calls = new OpenCalls(callbacks);
    this.system = system;
  }

  @Override
  protected <T> CompletionStage<T> guard(Supplier<CompletionStage<T>> request, T cutOff) {
    return closed ? OpenCalls.refusal() : calls.make(request, OpenCalls::refusal, cutOff);
  }

  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    super.close();
    CompletableFuture<Void> givenUp = new CompletableFuture<>();
    system.tell(new GroupRouter.Close(givenUp));
    CompletionStage<?> ended = system.getWhenTerminated();
    try {
      // Terminate only after the router has closed. A terminating system drops unread messages, and their requests would never complete.
      CompletableFuture.anyOf(givenUp, ended.toCompletableFuture()).orTimeout(CLOSE_SECONDS, TimeUnit.SECONDS).join();
      system.terminate();
      ended.toCompletableFuture().orTimeout(CLOSE_SECONDS, TimeUnit.SECONDS).join();
    } catch (CompletionException e) {
      system.log().warn("The client's actor system did not stop within {} s", CLOSE_SECONDS, e);
      system.terminate();
    }
    calls.close();
  }
}
