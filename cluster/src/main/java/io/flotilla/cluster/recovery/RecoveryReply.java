package io.flotilla.cluster.recovery;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The outcome of a request to recover. Groups are ordered by id. */
public sealed interface RecoveryReply {
  /**
   * Nothing is left to do.
   *
   * @param recovered the groups that lacked a majority during this request, and have one now
   * @param unrecoverable the groups that still lack one
   */
  record Finished(List<String> recovered, List<String> unrecoverable) implements RecoveryReply {}

  /**
   * The time is up, and the request must be repeated.
   *
   * @param recovering the groups that this request has begun to recover. A later request does not list those that are done by then
   */
  record InProgress(String detail, List<String> recovering) implements RecoveryReply {}

  /** The named nodes are not the silent ones, or the cluster is at level 1. */
  record Conflict(String detail) implements RecoveryReply {}

  /** A name is unknown. */
  record Invalid(String detail) implements RecoveryReply {}

  /** This reply, without a delay. */
  default CompletionStage<RecoveryReply> now() {
    return CompletableFuture.completedFuture(this);
  }
}
