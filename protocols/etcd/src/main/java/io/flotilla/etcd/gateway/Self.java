package io.flotilla.etcd.gateway;

import io.flotilla.cluster.client.ClientTime;
import io.flotilla.etcd.gateway.GatewayMessage.Failed;
import io.flotilla.etcd.gateway.GatewayMessage.Succeeded;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.EtcdException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The gateway's actor as its parts see it: its address, its clock, and its log of bugs. Thread-safe. */
final class Self {
  private static final Logger LOG = LoggerFactory.getLogger(Gateway.class);

  private final ActorRef<GatewayMessage> actor;
  private final ClientTime time;
  final GatewayEvents events;

  Self(ActorRef<GatewayMessage> actor, ClientTime time, GatewayEvents events) {
    this.actor = actor;
    this.time = time;
    this.events = events;
  }

  void tell(GatewayMessage message) {
    actor.tell(message);
  }

  /** The same result, but it completes in the actor. Unlike {@code pipeToSelf}, any thread may call this. */
  <T> CompletionStage<T> adopt(CompletionStage<T> stage) {
    CompletableFuture<T> awaited = new CompletableFuture<>();
    var _ = stage.whenComplete((result, failure) ->
        tell(failure == null ? new Succeeded<>(awaited, result) : new Failed(awaited, failure)));
    return awaited;
  }

  /** Runs the task in the actor. Any thread may call this. */
  void runLater(Runnable task) {
    CompletableFuture<Void> turn = new CompletableFuture<>();
    var _ = turn.thenRun(task);
    completeLater(turn);
  }

  /** Completes the future in the actor, after the messages that are already in its mailbox. */
  void completeLater(CompletableFuture<Void> awaited) {
    tell(new Succeeded<>(awaited, null));
  }

  CompletionStage<Void> after(Duration delay) {
    return adopt(time.after(delay));
  }

  /** Lets the thread read its sockets. A message to the actor would only let other tasks run. */
  CompletionStage<Void> pause() {
    CompletableFuture<Void> passed = new CompletableFuture<>();
    time.inAMillisecond().execute(() -> completeLater(passed));
    return passed;
  }

  long nanos() {
    return time.nanos();
  }

  /** The error for the client. A failure that is no {@link EtcdException} is a bug, and is logged. */
  EtcdError errorOf(Throwable failure) {
    return EtcdError.in(failure).orElseGet(() -> {
      report(failure);
      return EtcdError.BUG;
    });
  }

  /** For work whose errors concern no client. */
  void ignoreErrors(CompletionStage<?> work) {
    var _ = work.handle((_, failure) -> failure == null ? null : errorOf(failure));
  }

  void report(Throwable bug) {
    LOG.error("A request of an etcd client has failed", bug);
    events.failed(bug);
  }
}
