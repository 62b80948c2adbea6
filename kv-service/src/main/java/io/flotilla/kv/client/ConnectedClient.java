package io.flotilla.kv.client;

import io.flotilla.cluster.client.GroupRouter;
import io.flotilla.kv.Claim;
import io.flotilla.kv.Contender;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.SessionStamp;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;

/** A client with its own actor system. The system's root actor is the router. */
final class ConnectedClient implements KvClient {
  private static final long CLOSE_SECONDS = 10;

  private final ActorSystem<GroupRouter.Command> system;
  private final KvClient router;
  private volatile boolean closed;

  ConnectedClient(ActorSystem<GroupRouter.Command> system, KvClient router) {
    this.system = system;
    this.router = router;
  }

  @Override
  public CompletionStage<KvReply> execute(KvRequest request) {
    return unlessClosed(() -> router.execute(request));
  }

  @Override
  public CompletionStage<KvReply> execute(KvRequest.Write write, SessionStamp stamp) {
    return unlessClosed(() -> router.execute(write, stamp));
  }

  @Override
  public CompletionStage<KvReply> execute(KvRequest.Batch batch, Claim claim) {
    return unlessClosed(() -> router.execute(batch, claim));
  }

  @Override
  public Contender newContender() {
    Contender contender = router.newContender();
    return new Contender() {
      @Override
      public CompletionStage<KvReply> get(Key key) {
        return unlessClosed(() -> contender.get(key));
      }

      @Override
      public boolean isDoomed() {
        return contender.isDoomed();
      }

      @Override
      public CompletionStage<KvReply> commit(KvRequest.Batch batch, boolean yields) {
        return unlessClosed(() -> contender.commit(batch, yields));
      }

      @Override
      public void end() {
        contender.end();
      }
    };
  }

  /** Checks {@code closed} again after sending. If the actor system has stopped meanwhile, the request would never get a reply. */
  private CompletionStage<KvReply> unlessClosed(Supplier<CompletionStage<KvReply>> request) {
    CompletionStage<KvReply> reply = closed ? new CompletableFuture<>() : request.get();
    return closed ? CompletableFuture.failedFuture(new IllegalStateException("the client is closed")) : reply;
  }

  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    router.close();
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
  }
}
