package io.flotilla.etcd.gateway;

import java.util.concurrent.CompletionStage;

/** The server's side of a call with many requests. */
interface RequestStream {
  /** The result completes when the request has been answered. */
  CompletionStage<Void> onRequest(Record request);

  default void onEndOfRequests() {}

  default void onTick(long nowNanos) {}
}
