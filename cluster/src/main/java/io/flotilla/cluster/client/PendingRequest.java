package io.flotilla.cluster.client;

import java.util.concurrent.CompletableFuture;

/** A request without a reply yet, in the tables of a {@link GroupRouter}. */
final class PendingRequest {
  final GroupRequest request;
  final GroupState group;
  final CompletableFuture<GroupReply> promise;
  Delivery delivery;

  PendingRequest(GroupRequest request, GroupState group, long deadlineTick, CompletableFuture<GroupReply> promise) {
    this.request = request;
    this.group = group;
    this.promise = promise;
    this.delivery = Delivery.of(request, deadlineTick);
  }
}
