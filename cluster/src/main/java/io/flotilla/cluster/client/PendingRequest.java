package io.flotilla.cluster.client;

import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** A request without a reply yet, in the tables of a {@link GroupRouter}. */
final class PendingRequest {
  final GroupRequest request;
  final GroupState group;
  final CompletableFuture<GroupReply> promise;
  Delivery delivery;
  /** Present while the local follower owes the answer to the latest attempt, with the tick at which that began. */
  OptionalLong localOwedTick = OptionalLong.empty();

  PendingRequest(GroupRequest request, GroupState group, long deadlineTick, CompletableFuture<GroupReply> promise) {
    this.request = request;
    this.group = group;
    this.promise = promise;
    this.delivery = Delivery.of(request, deadlineTick);
  }
}
