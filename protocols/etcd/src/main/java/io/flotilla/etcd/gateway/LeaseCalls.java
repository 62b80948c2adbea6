package io.flotilla.etcd.gateway;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.etcd.store.Bounds;
import io.flotilla.etcd.store.EtcdQuery.ListLeaseKeys;
import io.flotilla.etcd.store.EtcdQuery.ListLeases;
import io.flotilla.etcd.store.EtcdReply.KeyPage;
import io.flotilla.etcd.store.EtcdReply.LeasePage;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.store.Outcome;
import io.flotilla.etcd.store.Write;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.LeaseMessages.LeaseGrantRequest;
import io.flotilla.etcd.wire.LeaseMessages.LeaseKeepAliveRequest;
import io.flotilla.etcd.wire.LeaseMessages.LeaseLeasesResponse;
import io.flotilla.etcd.wire.LeaseMessages.LeaseReference;
import io.flotilla.etcd.wire.LeaseMessages.LeaseResponse;
import io.flotilla.etcd.wire.LeaseMessages.LeaseRevokeRequest;
import io.flotilla.etcd.wire.LeaseMessages.LeaseTimeToLiveRequest;
import io.flotilla.etcd.wire.LeaseMessages.LeaseTimeToLiveResponse;
import io.flotilla.etcd.wire.ResponseHeader;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** The service Lease. A renewal is answered only after its commit, so no election can lose it. */
final class LeaseCalls {
  /** etcd's minimum with its default timeouts. */
  private static final long MIN_TTL_SECONDS = 2;
  private static final long UNKNOWN_TTL = -1;

  private final GatewayContext context;

  LeaseCalls(GatewayContext context) {
    this.context = context;
  }

  CompletionStage<Body> grant(Call call, LeaseGrantRequest request) {
    return create(call, request).thenApply(Body::of);
  }

  CompletionStage<LeaseResponse> create(Call call, LeaseGrantRequest request) {
    context.rightsOf(call).requireAnyWrite();
    EtcdError.TTL_TOO_LARGE.unless(request.ttl() <= Bounds.MAX_TTL_SECONDS);
    long id = request.id() == 0 ? context.random.nextLong(1, Long.MAX_VALUE) : request.id();
    long ttl = Math.max(MIN_TTL_SECONDS, request.ttl());
    return context.write(call, new Write.Grant(id, ttl))
        .thenApply(outcome -> new LeaseResponse(context.header(((Outcome.Accepted) outcome).revision()), id, ttl));
  }

  CompletionStage<Body> revoke(Call call, LeaseRevokeRequest request) {
    Access.Rights rights = context.rightsOf(call);
    rights.requireAnyWrite();
    return context.write(call, new Write.Revoke(request.id(), rights.writable()))
        .thenApply(outcome -> context.done(((Outcome.Accepted) outcome).revision()));
  }

  /** The renewals of a stream travel together, and are answered in their order. An unknown lease gets the TTL 0. */
  CompletionStage<Void> keepAlive(Call call, LeaseKeepAliveRequest request) {
    context.rightsOf(call).requireAnyWrite();
    long id = request.id();
    CompletionStage<LeaseResponse> renewed = context.write(call, new Write.Renew(id)).thenApply(outcome ->
        outcome instanceof Outcome.LeaseFound found
            ? new LeaseResponse(context.header(found.revision()), id, found.ttlSeconds())
            : new LeaseResponse(context.header(((Outcome.LeaseMissing) outcome).revision()), id, 0));
    return call.sendPromptly(renewed.thenApply(Body::of));
  }

  CompletionStage<Body> timeToLive(Call call, LeaseTimeToLiveRequest request) {
    Access.Rights rights = context.rightsOf(call);
    return context.write(call, new Write.Inspect(request.id())).thenCompose(outcome -> {
      if (!(outcome instanceof Outcome.LeaseFound(long revision, long ttlSeconds, long remainingMillis))) {
        Optional<ResponseHeader> header = context.header(((Outcome.LeaseMissing) outcome).revision());
        return completedFuture(Body.of(new LeaseTimeToLiveResponse(header, request.id(), UNKNOWN_TTL, 0, List.of())));
      }
      long remainingSeconds = TimeUnit.MILLISECONDS.toSeconds(remainingMillis);
      Body times = Body.of(new LeaseTimeToLiveResponse(context.header(revision), request.id(), remainingSeconds,
          ttlSeconds, List.of()));
      return request.keys()
          ? addKeys(call, rights, new ListLeaseKeys(request.id(), new byte[0]), times)
          : completedFuture(times);
    });
  }

  private CompletionStage<Body> addKeys(Call call, Access.Rights rights, ListLeaseKeys query, Body earlier) {
    return context.pages.list(call, query).thenCompose(reply -> {
      List<byte[]> keys = ((KeyPage) reply).keys();
      keys.forEach(key -> rights.requireRead(KeySpan.only(key)));
      return keys.isEmpty() ? completedFuture(earlier)
          : addKeys(call, rights, new ListLeaseKeys(query.lease(), KeySpan.successorOf(keys.getLast())),
              earlier.plus(held(call, new LeaseTimeToLiveResponse(Optional.empty(), 0, 0, 0, keys))));
    });
  }

  CompletionStage<Body> list(Call call) {
    context.rightsOf(call).requireAnyWrite();
    return addLeases(call, 0, Body.EMPTY);
  }

  private CompletionStage<Body> addLeases(Call call, long after, Body earlier) {
    return context.pages.list(call, new ListLeases(after)).thenCompose(reply -> {
      LeasePage page = (LeasePage) reply;
      List<LeaseReference> ids = page.leases().stream().map(lease -> new LeaseReference(lease.id())).toList();
      return ids.isEmpty() ? completedFuture(context.done(page.revision()).plus(earlier))
          : addLeases(call, ids.getLast().id(), earlier.plus(held(call, new LeaseLeasesResponse(Optional.empty(), ids))));
    });
  }

  /** Protobuf merges messages that follow each other, so each page can be encoded by itself. */
  private static Body held(Call call, Record page) {
    Body body = Body.of(page);
    call.hold(body.readyBytes());
    return body;
  }
}
