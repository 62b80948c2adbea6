package io.flotilla.http.store;

import static java.util.concurrent.CompletableFuture.completedFuture;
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
    Optional<QuotaUse> full = KeyGrowth.obstacleTo(write, guard);
    if (full.isEmpty()) {
      return send.get();
    }
    Supplier<CompletionStage<KvReply>> refuse = () -> refuseUnlessAnswered(full.get(), write.keys().getFirst(), stamp, send);
    if (!(write instanceof KvRequest.Put(var key, var value, KvRequest.Condition.RevisionIs _, _))) {
      return refuse.get();
    }
    // A compare-and-set that adds nothing passes, because it renews and releases locks in plain keys, such as ShedLock's.
    return client.execute(new KvRequest.Get(key, KvRequest.Consistency.LINEARIZABLE)).thenCompose(current -> switch (current) {
      case KvReply.Found found when found.value().length >= value.length -> send.get();
      case KvReply.Unavailable _ -> completedFuture(current);
      default -> refuse.get();
    });
  }

  /** An earlier attempt with this stamp may have filled the quota. Then {@code send} gets its reply from the session. */
  <T> CompletionStage<T> refuseUnlessAnswered(QuotaUse full, Key firstKey, Optional<SessionStamp> stamp, Supplier<CompletionStage<T>> send) {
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
