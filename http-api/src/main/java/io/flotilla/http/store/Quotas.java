package io.flotilla.http.store;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.flotilla.cluster.quota.QuotaGuard;
import io.flotilla.cluster.quota.QuotaUse;
import io.flotilla.http.Problem;
import io.flotilla.http.RefusedException;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.quota.KeyGrowth;
import io.flotilla.kv.quota.NetGrowth;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Refuses the writes that a full quota forbids. Call it in a request's turn, because the quota may have changed during its wait. */
record Quotas(QuotaGuard guard, KvClient client) {
  /** A retry gets this reply from its session once the quota has room again. */
  private static final KvReply REFUSED = new KvReply.Conflict("a full quota has refused this write; repeat it with a new sequence number");

  CompletionStage<KvReply> execute(KvRequest.Write write, Optional<SessionStamp> stamp) {
    Supplier<CompletionStage<KvReply>> send = () -> stamp.isPresent() ? client.execute(write, stamp.get()) : client.execute(write);
    return KeyGrowth.obstacleTo(write, guard).isEmpty() ? send.get() : sendUnlessItGrows(write, stamp, send);
  }

  <T> CompletionStage<T> sendUnlessItGrows(KvRequest.Write write, Optional<SessionStamp> stamp, Supplier<CompletionStage<T>> send) {
    return NetGrowth.judge(write, guard, client).thenCompose(verdict -> switch (verdict) {
      case NetGrowth.Verdict.Passes _ -> send.get();
      case NetGrowth.Verdict.Refused(var full) -> refuseUnlessAnswered(full, write.keys().getFirst(), stamp, send);
      case NetGrowth.Verdict.Undecided _ ->
          failedFuture(Problem.unavailable("the quota is full, and the store does not tell what this write replaces", 1).refused());
    });
  }

  /** An earlier attempt with this stamp may have filled the quota. Then {@code send} gets its reply from the session. */
  private <T> CompletionStage<T> refuseUnlessAnswered(QuotaUse full, Key firstKey, Optional<SessionStamp> stamp,
      Supplier<CompletionStage<T>> send) {
    if (stamp.isEmpty()) {
      return failedFuture(refusalOf(full));
    }
    return client.refuse(firstKey, stamp.get(), REFUSED).thenCompose(stored -> switch (stored) {
      case KvReply reply when reply.equals(REFUSED) -> failedFuture(refusalOf(full));
      case KvReply.Unavailable _, KvReply.OutcomeUnknown _ -> failedFuture(Problem.outcomeUnknown(
          "the session does not answer; retry with the same Flotilla-Session and Flotilla-Sequence").refused());
      default -> send.get();
    });
  }

  static RefusedException refusalOf(QuotaUse quota) {
    return Problem.of(Problem.Kind.QUOTA_EXCEEDED, quota.refusal()).with(Map.of("prefix", quota.prefix())).refused();
  }
}
