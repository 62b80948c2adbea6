package io.flotilla.http.store;

import io.flotilla.http.Bodies;
import io.flotilla.http.Call;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import io.flotilla.http.WriteHeaders;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.coordination.CoordinationClient;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** {@code /v1/leases}. HTTP clients renew their leases themselves. */
final class LeaseRoutes {
  private final CoordinationClient client;
  private final Bodies bodies;

  LeaseRoutes(CoordinationClient client, Bodies bodies) {
    this.client = client;
    this.bodies = bodies;
  }

  List<Route> routes() {
    return List.of(
        Route.post("/v1/leases", RequiredPermission.WRITE, this::grant),
        Route.get("/v1/leases/{lease}", RequiredPermission.READ, this::show),
        Route.delete("/v1/leases/{lease}", RequiredPermission.WRITE, this::revoke),
        Route.post("/v1/leases/{lease}/keepalive", RequiredPermission.WRITE, this::keepAlive));
  }

  private CompletionStage<Response> grant(Call call) {
    var writer = WriteHeaders.of(call).writer(client);
    return bodies.readObject(call, List.of("key", "ttl"), body -> {
      KvRequest.Grant grant = new KvRequest.Grant(body.key("key"), Lifetimes.ttl(call.caller(), body.pointer("ttl"), body.string("ttl")));
      call.request().report().onKey(grant.key().toString());
      StoreAccess.checkLifetime(call.caller(), body.pointer("key"), grant.key(), grant.ttl());
      return writer.apply(grant).thenApply(StoreAnswers::ofGrant);
    });
  }

  private CompletionStage<Response> keepAlive(Call call) {
    return client.keepAlive(lease(call)).thenApply(StoreAnswers::of);
  }

  private CompletionStage<Response> show(Call call) {
    return client.execute(new KvRequest.InspectLease(lease(call))).thenApply(StoreAnswers::of).thenApply(call.reads()::counted);
  }

  private CompletionStage<Response> revoke(Call call) {
    return WriteHeaders.of(call).writer(client).apply(new KvRequest.Revoke(lease(call))).thenApply(StoreAnswers::of);
  }

  private static LeaseId lease(Call call) {
    call.query();
    LeaseId lease = Lifetimes.id("lease", call.text("lease"));
    StoreAccess.permitted(call, "lease", lease.unit());
    if (!call.isRead()) {
      StoreAccess.checkOwner(call.caller(), "lease", lease);
    }
    return lease;
  }
}
