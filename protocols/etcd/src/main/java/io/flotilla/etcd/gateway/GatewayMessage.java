package io.flotilla.etcd.gateway;

import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.Request;
import io.flotilla.port.budget.Share;
import java.util.concurrent.CompletableFuture;

/** The messages of the gateway's actor. They never leave the node. */
sealed interface GatewayMessage {
  // From the port

  /** {@code handled} completes once the request needs no more memory. */
  record RequestReceived(Call call, Request request, CompletableFuture<Void> handled) implements GatewayMessage {}

  /** The client of a stream sends no more requests. */
  record RequestsEnded(Call call) implements GatewayMessage {}

  record FailCall(Call call, EtcdError error) implements GatewayMessage {}

  /** {@code stopped} completes when all calls have ended. */
  record Stop(CompletableFuture<Void> stopped) implements GatewayMessage {}

  // From the memory for answers

  record ClientStalled(AnswerShare share) implements GatewayMessage {}

  // From the actor itself

  record Tick() implements GatewayMessage {}

  record FlushWrites(WriteLanes lanes) implements GatewayMessage {}

  record AdvanceWatchers(WatchStream stream) implements GatewayMessage {}

  record ReleaseRoom(Share room) implements GatewayMessage {}

  // The results that a service waits for: a reply of the group, a piece that has been sent, room, or a timer

  record Succeeded<T>(CompletableFuture<T> awaited, T result) implements GatewayMessage {
    void complete() {
      awaited.complete(result);
    }
  }

  record Failed(CompletableFuture<?> awaited, Throwable failure) implements GatewayMessage {}
}
