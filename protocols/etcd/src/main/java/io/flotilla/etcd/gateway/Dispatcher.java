package io.flotilla.etcd.gateway;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.etcd.gateway.GatewayMessage.AdvanceWatchers;
import io.flotilla.etcd.gateway.GatewayMessage.ClientStalled;
import io.flotilla.etcd.gateway.GatewayMessage.FailCall;
import io.flotilla.etcd.gateway.GatewayMessage.Failed;
import io.flotilla.etcd.gateway.GatewayMessage.FlushWrites;
import io.flotilla.etcd.gateway.GatewayMessage.ReleaseRoom;
import io.flotilla.etcd.gateway.GatewayMessage.RequestReceived;
import io.flotilla.etcd.gateway.GatewayMessage.RequestsEnded;
import io.flotilla.etcd.gateway.GatewayMessage.Stop;
import io.flotilla.etcd.gateway.GatewayMessage.Succeeded;
import io.flotilla.etcd.gateway.GatewayMessage.Tick;
import io.flotilla.etcd.wire.ClusterMessages.AlarmRequest;
import io.flotilla.etcd.wire.ClusterMessages.AuthStatusRequest;
import io.flotilla.etcd.wire.ClusterMessages.AuthenticateRequest;
import io.flotilla.etcd.wire.ClusterMessages.DefragmentRequest;
import io.flotilla.etcd.wire.ClusterMessages.HashKvRequest;
import io.flotilla.etcd.wire.ClusterMessages.MemberListRequest;
import io.flotilla.etcd.wire.ClusterMessages.MoveLeaderRequest;
import io.flotilla.etcd.wire.ClusterMessages.SnapshotRequest;
import io.flotilla.etcd.wire.ClusterMessages.StatusRequest;
import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.HealthMessages.HealthCheckRequest;
import io.flotilla.etcd.wire.KvMessages.CompactionRequest;
import io.flotilla.etcd.wire.KvMessages.DeleteRangeRequest;
import io.flotilla.etcd.wire.KvMessages.PutRequest;
import io.flotilla.etcd.wire.KvMessages.RangeRequest;
import io.flotilla.etcd.wire.KvMessages.TxnRequest;
import io.flotilla.etcd.wire.LeaseMessages.LeaseGrantRequest;
import io.flotilla.etcd.wire.LeaseMessages.LeaseKeepAliveRequest;
import io.flotilla.etcd.wire.LeaseMessages.LeaseLeasesRequest;
import io.flotilla.etcd.wire.LeaseMessages.LeaseRevokeRequest;
import io.flotilla.etcd.wire.LeaseMessages.LeaseTimeToLiveRequest;
import io.flotilla.etcd.wire.LockMessages.CampaignRequest;
import io.flotilla.etcd.wire.LockMessages.LeaderRequest;
import io.flotilla.etcd.wire.LockMessages.LockRequest;
import io.flotilla.etcd.wire.LockMessages.ObserveRequest;
import io.flotilla.etcd.wire.LockMessages.ProclaimRequest;
import io.flotilla.etcd.wire.LockMessages.ResignRequest;
import io.flotilla.etcd.wire.LockMessages.UnlockRequest;
import io.flotilla.etcd.wire.Method;
import io.flotilla.etcd.wire.Request;
import io.flotilla.etcd.wire.WatchMessages.WatchRequest;
import java.nio.file.Path;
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
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The gateway's actor. It passes each request to its service, and looks after the calls that are open. */
final class Dispatcher {
  private static final Duration TICK = Duration.ofMillis(250);

  private final GatewayContext context;
  private final GatewayEvents events;
  private final KvCalls kv;
  private final LeaseCalls leases;
  private final LockCalls locks;
  private final ClusterCalls cluster;
  private final MaintenanceCalls maintenance;
  private final WatcherCount watchers;
  private final LeaderCheck leaderCheck;
  private final Retention retention;
  private final UserWait users;
  private final Set<Call> calls = new LinkedHashSet<>();
  private final Map<Call, WatchStream> watches = new LinkedHashMap<>();
  private Optional<CompletableFuture<Void>> stopped = Optional.empty();

  static Behavior<GatewayMessage> create(GatewayContext context, WatcherCount watchers, Path spoolFolder) {
    return Behaviors.withTimers(timers -> {
      timers.startTimerWithFixedDelay(new Tick(), TICK);
      return new Dispatcher(context, watchers, spoolFolder).running();
    });
  }

  private Dispatcher(GatewayContext context, WatcherCount watchers, Path spoolFolder) {
    this.context = context;
    this.watchers = watchers;
    events = context.self.events;
    Listings listings = new Listings(context);
    kv = new KvCalls(context, listings);
    leases = new LeaseCalls(context);
    locks = new LockCalls(context, listings, leases);
    cluster = new ClusterCalls(context);
    maintenance = new MaintenanceCalls(context, spoolFolder);
    leaderCheck = new LeaderCheck(context);
    retention = new Retention(context);
    users = new UserWait(context);
  }

  /** A bug in one call must not end the other calls, so the actor keeps its state. */
  private Behavior<GatewayMessage> running() {
    return Behaviors.receiveMessage(message -> {
      try {
        onMessage(message);
      } catch (RuntimeException bug) {
        context.self.report(bug);
      }
      return Behaviors.same();
    });
  }

  private void onMessage(GatewayMessage message) {
    switch (message) {
      case RequestReceived(var call, var request, var handled) -> users.run(call, request, () -> onRequest(call, request, handled));
      case RequestsEnded(var call)          -> users.run(call, () -> onRequestsEnded(call));
      case FailCall(var call, var error)    -> call.fail(error);
      case Stop(var done)                   -> onStop(done);
      case ClientStalled(var share)         -> share.onStalled();
      case Tick _                           -> onTick();
      case FlushWrites(var lanes)           -> lanes.flush();
      case AdvanceWatchers(var stream)      -> stream.advance();
      case ReleaseRoom(var room)            -> room.close();
      case Succeeded<?> succeeded           -> succeeded.complete();
      case Failed(var awaited, var failure) -> awaited.completeExceptionally(failure);
    }
  }

  private void onRequest(Call call, Request request, CompletableFuture<Void> handled) {
    var _ = completedFuture(request).thenCompose(_ -> {
      begin(call);
      return dispatch(call, request);
    }).whenComplete((_, failure) -> {
      if (failure != null) {
        call.fail(context.access.onFailed(call, context.self.errorOf(failure)));
      }
      handled.complete(null);
    });
  }

  private void begin(Call call) {
    call.requireOpen();
    if (calls.add(call)) {
      events.started(call.method);
      call.onEnd(code -> onEnded(call, code));
      EtcdError.STOPPED.unless(!context.isStopping());
      EtcdError.NO_LEADER.unless(!(call.metadata.requiresLeader() && context.leadership.isLost()));
    }
  }

  private CompletionStage<Void> dispatch(Call call, Request request) {
    return switch (request) {
      case RangeRequest range            -> kv.range(call, range).thenCompose(call::finish);
      case PutRequest put                -> kv.write(call, put).thenCompose(call::finish);
      case DeleteRangeRequest deletion   -> kv.write(call, deletion).thenCompose(call::finish);
      case TxnRequest txn                -> kv.txn(call, txn).thenCompose(call::finish);
      case CompactionRequest compaction  -> kv.compact(call, compaction).thenCompose(call::finish);
      case WatchRequest watch            -> watchOf(call).onRequest(watch);
      case LeaseGrantRequest grant       -> leases.grant(call, grant).thenCompose(call::finish);
      case LeaseRevokeRequest revoke     -> leases.revoke(call, revoke).thenCompose(call::finish);
      case LeaseKeepAliveRequest renewal -> leases.keepAlive(call, renewal);
      case LeaseTimeToLiveRequest lease  -> leases.timeToLive(call, lease).thenCompose(call::finish);
      case LeaseLeasesRequest _          -> leases.list(call).thenCompose(call::finish);
      case LockRequest lock              -> locks.lock(call, lock).thenCompose(call::finish);
      case UnlockRequest unlock          -> locks.unlock(call, unlock).thenCompose(call::finish);
      case CampaignRequest campaign      -> locks.campaign(call, campaign).thenCompose(call::finish);
      case ProclaimRequest proclaim      -> locks.proclaim(call, proclaim).thenCompose(call::finish);
      case LeaderRequest leader          -> locks.leader(call, leader).thenCompose(call::finish);
      case ObserveRequest observe        -> locks.observe(call, observe);
      case ResignRequest resign          -> locks.resign(call, resign).thenCompose(call::finish);
      case MemberListRequest members     -> cluster.members(members).thenCompose(call::finish);
      case StatusRequest _               -> cluster.status(call).thenCompose(call::finish);
      case AlarmRequest alarm            -> cluster.alarm(call, alarm).thenCompose(call::finish);
      case DefragmentRequest _           -> maintenance.defragment(call).thenCompose(call::finish);
      case HashKvRequest hash            -> maintenance.hash(call, hash).thenCompose(call::finish);
      case SnapshotRequest _             -> maintenance.snapshot(call);
      case MoveLeaderRequest move        -> maintenance.moveLeader(call, move).thenCompose(call::finish);
      case HealthCheckRequest check      -> cluster.health(call, check);
      case AuthenticateRequest login     -> cluster.authenticate(login).thenCompose(call::finish);
      case AuthStatusRequest _           -> cluster.authStatus().thenCompose(call::finish);
    };
  }

  private WatchStream watchOf(Call call) {
    return watches.computeIfAbsent(call, _ -> new WatchStream(context, call, watchers));
  }

  /** As in etcd, a watch stays open even if it has had no request. An empty one makes deadlines and stops apply to it. */
  private void onRequestsEnded(Call call) {
    if (call.method != Method.WATCH) {
      var _ = call.inTurn(() -> completedFuture(null)).thenRun(call::succeed);
    } else if (!watches.containsKey(call)) {
      onRequest(call, new WatchRequest(Optional.empty(), Optional.empty(), Optional.empty()), new CompletableFuture<>());
    }
  }

  private void onEnded(Call call, Code code) {
    calls.remove(call);
    watches.remove(call);
    events.ended(call.method, code, context.self.nanos() - call.beganNanos);
    maybeEndStop();
  }

  private void onTick() {
    long nowNanos = context.self.nanos();
    context.leadership.onTick(context.self);
    retention.maybeCompact(nowNanos);
    users.resume();
    if (calls.isEmpty()) {
      return;
    }
    failAll(call -> isLate(call, nowNanos), EtcdError.DEADLINE_EXCEEDED);
    failAll(call -> call.turns.isOverdue(nowNanos), EtcdError.TIMED_OUT);
    context.answers.endStalled();
    maintenance.onTick(nowNanos);
    cluster.onTick();
    List.copyOf(watches.values()).forEach(stream -> stream.onTick(nowNanos));
    if (calls.stream().anyMatch(Dispatcher::needsLeader)) {
      leaderCheck.maybeBegin(nowNanos, () -> failAll(Dispatcher::needsLeader, EtcdError.NO_LEADER));
    }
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

  private void onStop(CompletableFuture<Void> done) {
    context.beginStop();
    users.resume();
    stopped = Optional.of(done);
    failAll(call -> call.method.mayWait(), EtcdError.STOPPED);
    maybeEndStop();
  }

  private void maybeEndStop() {
    stopped.filter(_ -> calls.isEmpty()).ifPresent(done -> done.complete(null));
  }
}
