package io.flotilla.etcd.gateway;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.etcd.store.Condition;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.store.Operation;
import io.flotilla.etcd.store.Transaction;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.LeaseMessages.LeaseGrantRequest;
import io.flotilla.etcd.wire.LeaseMessages.LeaseResponse;
import io.flotilla.etcd.wire.LockMessages.CampaignRequest;
import io.flotilla.etcd.wire.LockMessages.CampaignResponse;
import io.flotilla.etcd.wire.LockMessages.LeaderKey;
import io.flotilla.etcd.wire.LockMessages.LeaderRequest;
import io.flotilla.etcd.wire.LockMessages.LockRequest;
import io.flotilla.etcd.wire.LockMessages.LockResponse;
import io.flotilla.etcd.wire.LockMessages.ObserveRequest;
import io.flotilla.etcd.wire.LockMessages.ProclaimRequest;
import io.flotilla.etcd.wire.LockMessages.ResignRequest;
import io.flotilla.etcd.wire.LockMessages.UnlockRequest;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The services Lock and Election. They need the permission to write all keys below the name. */
final class LockCalls {
  /** As in etcd, a request without a lease gets one that is never renewed. */
  private static final LeaseGrantRequest DEFAULT_LEASE = new LeaseGrantRequest(60, 0);

  private final GatewayContext context;
  private final Listings listings;
  private final LeaseCalls leases;

  LockCalls(GatewayContext context, Listings listings, LeaseCalls leases) {
    this.context = context;
    this.listings = listings;
    this.leases = leases;
  }

  CompletionStage<Body> lock(Call call, LockRequest request) {
    return contender(call, request.name(), request.lease()).thenCompose(contender -> contender.acquire(Optional.empty())
        .thenApply(revision ->
            Body.of(new LockResponse(context.header(revision), contender.leaderKey(request.name()).key()))));
  }

  CompletionStage<Body> campaign(Call call, CampaignRequest request) {
    return contender(call, request.name(), request.lease()).thenCompose(contender -> contender.acquire(Optional.of(request.value()))
        .thenApply(revision ->
            Body.of(new CampaignResponse(context.header(revision), Optional.of(contender.leaderKey(request.name()))))));
  }

  private CompletionStage<Contender> contender(Call call, byte[] name, long lease) {
    context.rightsOf(call).requireWrite(Contender.queueOf(name));
    CompletionStage<Long> id = lease == 0
        ? leases.create(call, DEFAULT_LEASE).thenApply(LeaseResponse::id)
        : completedFuture(lease);
    return id.thenApply(known -> new Contender(context, listings, call, name, known));
  }

  CompletionStage<Body> unlock(Call call, UnlockRequest request) {
    return context.execute(call, Transaction.of(new Operation.Delete(writable(call, request.key()))))
        .thenApply(executed -> context.done(executed.revision()));
  }

  CompletionStage<Body> proclaim(Call call, ProclaimRequest request) {
    LeaderKey leader = request.leader().orElseThrow(EtcdError.LEADER_KEY_MISSING::exception);
    Operation put = new Operation.Put(writable(call, leader.key()).start(), request.value(), leader.lease());
    return context.execute(call, Transaction.when(Condition.createdAt(leader.key(), leader.rev()), put)).thenApply(executed -> {
      EtcdError.NOT_ELECTED.unless(executed.hasHeld());
      return context.done(executed.revision());
    });
  }

  CompletionStage<Body> resign(Call call, ResignRequest request) {
    LeaderKey leader = request.leader().orElseThrow(EtcdError.LEADER_KEY_MISSING::exception);
    Operation deletion = new Operation.Delete(writable(call, leader.key()));
    return context.execute(call, Transaction.when(Condition.createdAt(leader.key(), leader.rev()), deletion))
        .thenApply(executed -> context.done(executed.revision()));
  }

  private KeySpan writable(Call call, byte[] key) {
    Transactions.requireKey(key);
    context.rightsOf(call).requireWrite(KeySpan.only(key));
    return KeySpan.only(key);
  }

  CompletionStage<Body> leader(Call call, LeaderRequest request) {
    return new Observation(context, listings, call, request.name()).leader();
  }

  CompletionStage<Void> observe(Call call, ObserveRequest request) {
    return new Observation(context, listings, call, request.name()).follow();
  }
}
