package io.flotilla.etcd.gateway;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.etcd.wire.ClusterMessages.AlarmRequest;
import io.flotilla.etcd.wire.ClusterMessages.AuthenticateRequest;
import io.flotilla.etcd.wire.ClusterMessages.MemberListRequest;
import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.KvMessages.CompactionRequest;
import io.flotilla.etcd.wire.KvMessages.RangeRequest;
import io.flotilla.etcd.wire.KvMessages.TxnRequest;
import io.flotilla.etcd.wire.LeaseMessages.LeaseGrantRequest;
import io.flotilla.etcd.wire.LeaseMessages.LeaseReference;
import io.flotilla.etcd.wire.LeaseMessages.LeaseTimeToLiveRequest;
import io.flotilla.etcd.wire.LockMessages.CampaignRequest;
import io.flotilla.etcd.wire.LockMessages.LeaderRequest;
import io.flotilla.etcd.wire.LockMessages.LockRequest;
import io.flotilla.etcd.wire.LockMessages.ProclaimRequest;
import io.flotilla.etcd.wire.LockMessages.ResignRequest;
import io.flotilla.etcd.wire.LockMessages.UnlockRequest;
import io.flotilla.etcd.wire.Method;
import io.flotilla.etcd.wire.WatchMessages.WatchRequest;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** Passes each request to its service, and looks after the calls that are open. */
final class Dispatcher {
  private static final Duration TICK = Duration.ofMillis(250);

  private final GatewayContext context;
  private final GatewayEvents events;
  private final KvCalls kv;
  private final LeaseCalls leases;
  private final LockCalls locks;
  private final ClusterCalls cluster;
  private final WatcherCount watchers;
  private final LeaderCheck leaderCheck;
  private final Retention retention;
  private final Set<Call> calls = new LinkedHashSet<>();
  private final Map<Call, RequestStream> streams = new LinkedHashMap<>();
  private Optional<CompletableFuture<Void>> stopped = Optional.empty();

  Dispatcher(GatewayContext context, GatewayEvents events) {
    this.context = context;
    this.events = events;
    Listings listings = new Listings(context);
    kv = new KvCalls(context, listings);
    leases = new LeaseCalls(context);
    locks = new LockCalls(context, listings, leases);
    cluster = new ClusterCalls(context);
    watchers = new WatcherCount(context.settings.maxWatchers());
    leaderCheck = new LeaderCheck(context);
    retention = new Retention(context);
  }

  void onRequest(Call call, Record request, CompletableFuture<Void> handled) {
    var _ = completedFuture(request).thenCompose(_ -> {
      begin(call);
      return dispatch(call, request);
    }).whenComplete((_, failure) -> {
      if (failure != null) {
        call.fail(context.loop.errorOf(failure));
      }
      handled.complete(null);
    });
  }

  private void begin(Call call) {
    call.requireOpen();
    if (calls.add(call)) {
      call.onEnd(code -> onEnded(call, code));
      EtcdError.STOPPED.unless(!context.isStopping());
    }
  }

  private CompletionStage<Void> dispatch(Call call, Record request) {
    return switch (call.method) {
      case RANGE              -> kv.range(call, (RangeRequest) request).thenCompose(call::finish);
      case PUT, DELETE_RANGE  -> kv.write(call, request).thenCompose(call::finish);
      case TXN                -> kv.txn(call, (TxnRequest) request).thenCompose(call::finish);
      case COMPACT            -> kv.compact(call, (CompactionRequest) request).thenCompose(call::finish);
      case WATCH              ->
          streams.computeIfAbsent(call, _ -> new WatchStream(context, call, watchers)).onRequest(request);
      case LEASE_GRANT        -> leases.grant(call, (LeaseGrantRequest) request).thenCompose(call::finish);
      case LEASE_REVOKE       -> leases.revoke(call, (LeaseReference) request).thenCompose(call::finish);
      case LEASE_KEEP_ALIVE   -> streams.computeIfAbsent(call, leases::keepAlive).onRequest(request);
      case LEASE_TIME_TO_LIVE -> leases.timeToLive(call, (LeaseTimeToLiveRequest) request).thenCompose(call::finish);
      case LEASE_LEASES       -> leases.list(call).thenCompose(call::finish);
      case LOCK               -> locks.lock(call, (LockRequest) request).thenCompose(call::finish);
      case UNLOCK             -> locks.unlock(call, (UnlockRequest) request).thenCompose(call::finish);
      case CAMPAIGN           -> locks.campaign(call, (CampaignRequest) request).thenCompose(call::finish);
      case PROCLAIM           -> locks.proclaim(call, (ProclaimRequest) request).thenCompose(call::finish);
      case LEADER             -> locks.leader(call, (LeaderRequest) request).thenCompose(call::finish);
      case OBSERVE            -> locks.observe(call, (LeaderRequest) request);
      case RESIGN             -> locks.resign(call, (ResignRequest) request).thenCompose(call::finish);
      case MEMBER_LIST        -> cluster.members((MemberListRequest) request).thenCompose(call::finish);
      case STATUS             -> cluster.status(call).thenCompose(call::finish);
      case ALARM              -> cluster.alarm(call, (AlarmRequest) request).thenCompose(call::finish);
      case DEFRAGMENT         -> cluster.acknowledge(call).thenCompose(call::finish);
      case AUTHENTICATE       -> cluster.authenticate((AuthenticateRequest) request).thenCompose(call::finish);
      case AUTH_STATUS        -> cluster.authStatus().thenCompose(call::finish);
    };
  }

  /** As in etcd, a watch stays open even if it has had no request. An empty one makes deadlines and stops apply to it. */
  void onEndOfRequests(Call call) {
    if (streams.containsKey(call)) {
      streams.get(call).onEndOfRequests();
    } else if (call.method == Method.WATCH) {
      onRequest(call, new WatchRequest(Optional.empty(), Optional.empty(), Optional.empty()), new CompletableFuture<>());
    } else {
      call.succeed();
    }
  }

  private void onEnded(Call call, Code code) {
    calls.remove(call);
    streams.remove(call);
    events.ended(call.method, code, context.loop.nanos() - call.beganNanos);
    maybeEndStop();
  }

  void onTick() {
    context.loop.ignoreErrors(context.loop.after(TICK).thenRun(this::onTick));
    long nowNanos = context.loop.nanos();
    failAll(call -> isLate(call, nowNanos), EtcdError.DEADLINE_EXCEEDED);
    context.answers.endStalled();
    List.copyOf(streams.values()).forEach(stream -> stream.onTick(nowNanos));
    if (calls.stream().anyMatch(Dispatcher::needsLeader)) {
      leaderCheck.maybeBegin(nowNanos, () -> failAll(Dispatcher::needsLeader, EtcdError.NO_LEADER));
    }
    retention.maybeCompact(nowNanos);
  }

  private static boolean isLate(Call call, long nowNanos) {
    return call.metadata.timeout()
        .filter(timeout -> Duration.ofNanos(nowNanos - call.beganNanos).compareTo(timeout) > 0).isPresent();
  }

  private static boolean needsLeader(Call call) {
    return call.metadata.requiresLeader() && call.method.mayWait();
  }

  private void failAll(Predicate<Call> isMeant, EtcdError error) {
    calls.stream().filter(isMeant).toList().forEach(call -> call.fail(error));
  }

  /** Any thread may call this. */
  int watchers() {
    return watchers.count();
  }

  void stop(CompletableFuture<Void> done) {
    context.beginStop();
    stopped = Optional.of(done);
    failAll(call -> call.method.mayWait(), EtcdError.STOPPED);
    maybeEndStop();
  }

  private void maybeEndStop() {
    stopped.filter(_ -> calls.isEmpty()).ifPresent(done -> done.complete(null));
  }
}
