package io.flotilla.http.store;

import io.flotilla.http.Bodies;
import io.flotilla.http.Call;
import io.flotilla.http.Caller;
import io.flotilla.http.ClientConnection;
import io.flotilla.http.JsonFields;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import io.flotilla.http.Watchers;
import io.flotilla.http.WriteHeaders;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.Lifetime;
import io.flotilla.kv.coordination.CoordinationClient;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** {@code /v1/locks}: locks, semaphores and elections. */
final class LockRoutes {
  private static final List<String> FIELDS = List.of("lease", "ttl", "permits", "value", "queue");

  private final CoordinationClient client;
  private final Bodies bodies;
  private final Watchers watchers;

  LockRoutes(CoordinationClient client, Bodies bodies, Watchers watchers) {
    this.client = client;
    this.bodies = bodies;
    this.watchers = watchers;
  }

  List<Route> routes() {
    return List.of(
        Route.get("/v1/locks", RequiredPermission.READ, this::list),
        Route.get("/v1/locks/{name...}", RequiredPermission.READ, this::show),
        Route.post("/v1/locks/{name...}", RequiredPermission.WRITE, this::join),
        Route.delete("/v1/locks/{name...}", RequiredPermission.WRITE, this::leave));
  }

  private CompletionStage<Response> join(Call call) {
    Key lock = StoreAccess.keyOf(call, "name");
    StoreAccess.permitted(call, "lease", lock.unit());
    Duration wait = call.query("wait").waitLimit().orElse(Duration.ZERO);
    var writer = WriteHeaders.of(call).writer(client);
    ClientConnection connection = call.request().connection();
    if (wait.isPositive()) {
      call.request().report().markWaiting();
      watchers.checkRoom(connection); // Once the lease has its place, the response must not say that nothing was applied.
    }
    return bodies.readFields(call, FIELDS, body -> CompletableFuture.completedFuture(parse(call.caller(), lock, body))).thenCompose(join -> {
      // The client cannot renew a new lease before it knows the id.
      Duration limit = join.lifetime() instanceof Lifetime.Ttl(var ttl, _) ? Collections.min(List.of(wait, ttl.dividedBy(3))) : wait;
      return writer.apply(join).thenCompose(joined -> limit.isZero() ? CompletableFuture.completedFuture(joined)
          : watchers.await(connection, () -> client.awaitTurn(lock, joined, limit, connection::awaitsResponse), joined))
          .thenApply(StoreAnswers::of);
    });
  }

  private static KvRequest.Join parse(Caller caller, Key lock, JsonFields body) {
    Lifetime.Limited lifetime = body.oneOf("lease", "ttl").equals("ttl")
        ? Lifetimes.ttl(caller, body.pointer("ttl"), body.string("ttl")) : Lifetimes.leased(body.pointer("lease"), body.string("lease"), lock);
    StoreAccess.checkLifetime(caller, body.pointer("lease"), lock, lifetime);
    return new KvRequest.Join(lock, lifetime, body.has("permits") ? (int) body.number("permits", 1, KvLimits.MAX_PERMITS) : 1,
        body.has("value") ? body.base64("value", KvLimits.MAX_LOCK_VALUE_BYTES) : new byte[0], !body.has("queue") || body.bool("queue"));
  }

  private CompletionStage<Response> leave(Call call) {
    Key lock = StoreAccess.keyOf(call, "name");
    LeaseId lease = Lifetimes.leased("query parameter lease", call.query("lease").string("lease").orElse(""), lock).lease();
    StoreAccess.checkOwner(call.caller(), "query parameter lease", lease);
    return WriteHeaders.of(call).writer(client).apply(new KvRequest.Leave(lock, lease)).thenApply(StoreAnswers::of);
  }

  private CompletionStage<Response> show(Call call) {
    call.query();
    return read(call, new KvRequest.GetLock(StoreAccess.keyOf(call, "name")));
  }

  private CompletionStage<Response> list(Call call) {
    KvRequest.Scan scan = call.query("prefix", "limit", "cursor").scan();
    StoreAccess.checkScan(call.caller(), scan);
    return read(call, new KvRequest.ScanLocks(scan));
  }

  private CompletionStage<Response> read(Call call, KvRequest.Read read) {
    return client.execute(read).thenApply(StoreAnswers::of).thenApply(call.reads()::counted);
  }
}
