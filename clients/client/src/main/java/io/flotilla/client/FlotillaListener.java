package io.flotilla.client;

import java.util.Optional;

/**
 * Observes a client, for metrics and traces. Pass it to {@link FlotillaBuilder#listener}.
 *
 * <p>A call is one request with all its retries. So each page of a scan is a call, as is each read of a transaction and
 * each renewal of a lease.
 *
 * <p>The methods run on many threads, including those that read responses. They must not block or use the client. If one
 * throws, the client logs that and continues.
 */
public interface FlotillaListener {
  /** How a call has ended. */
  enum Outcome {
    /** The call has a result, which may be an absent key or a busy lock. */
    SUCCESS,
    /** A condition did not hold, or a transaction must run again. That is no error. */
    CONDITION_FAILED,
    /** The call has failed, and has had no effect. */
    NOT_APPLIED,
    /** The write may have taken effect, or still may. */
    UNKNOWN,
    /**
     * The result is no longer needed, as after an interrupt, or for the long polls and renewals of a closed client. That is no
     * error. A write may still take effect.
     */
    CANCELLED
  }

  /** Observes one call. Its methods never run concurrently. */
  interface Call {
    /** The client sends the request again, after a failure, a silence or a change of the token. */
    default void onRetry() {}

    /**
     * Ends the call. It runs exactly once, and no retry follows it.
     *
     * @param error present for {@code NOT_APPLIED} and {@code UNKNOWN}. Its message may contain a key
     */
    default void onEnd(Outcome outcome, Optional<FlotillaException> error) {}
  }

  /**
   * Begins a call, before it waits in the client's queue. It runs on the caller's thread, except for renewals, long polls,
   * later pages, later steps of a ping or of a table's creation or drop, and the calls of a followed copy or an
   * asynchronous transaction.
   *
   * <p>The operation is one of these, and later versions may add others. Those that end with {@code .wait} are long polls,
   * so their duration is not a latency.
   * <ul>
   *   <li>{@code connect ping get put append add delete delete.range scan batch transaction}
   *   <li>{@code lease.grant lease.renew lease.revoke lock.acquire lock.wait lock.release lock.holders}
   *   <li>{@code watch.start watch.wait cache.hold cache.wait cache.fill cache.release}
   *   <li>{@code table.describe table.create table.drop table.mutate table.read table.scan}
   *   <li>{@code register.get register.put register.delete register.list}
   * </ul>
   */
  default Call onCall(String operation) {
    return new Call() {};
  }

  /** Reports a lease that has ended although neither it nor the client was closed. Both arguments may contain a key. */
  default void onLeaseLost(String leaseId, String reason) {}
}
