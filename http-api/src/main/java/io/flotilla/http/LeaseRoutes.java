package io.flotilla.http;

import io.flotilla.kv.KvRequest;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.coordination.CoordinationClient;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** {@code /v1/leases}. HTTP clients renew their leases themselves. */
final class LeaseRoutes {
  private final CoordinationClient client;
  private final Bodies bodies;
  private final ReadAnswers reads;

  LeaseRoutes(CoordinationClient client, Bodies bodies, ReadAnswers reads) {
    this.client = client;
    this.bodies = bodies;
    this.reads = reads;
  }

  CompletionStage<HttpResponse> grant(Call call) {
    var writer = WriteHeaders.of(call).writer(client);
    return bodies.readObject(call, List.of("key", "ttl"), body -> {
      KvRequest.Grant grant = new KvRequest.Grant(body.key("key"), Lifetimes.ttl(call.caller(), body.pointer("ttl"), body.string("ttl")));
      call.caller().checkLifetime(body.pointer("key"), grant.key(), grant.ttl());
      return writer.apply(grant).thenApply(Answers::ofGrant);
    });
  }

  CompletionStage<HttpResponse> keepAlive(Call call) {
    return client.keepAlive(lease(call)).thenApply(Answers::of);
  }

  CompletionStage<HttpResponse> show(Call call) {
    return client.execute(new KvRequest.InspectLease(lease(call))).thenApply(Answers::of).thenApply(reads::counted);
  }

  CompletionStage<HttpResponse> revoke(Call call) {
    return WriteHeaders.of(call).writer(client).apply(new KvRequest.Revoke(lease(call))).thenApply(Answers::of);
  }

  private static LeaseId lease(Call call) {
    call.query();
    LeaseId lease = Lifetimes.id("lease", call.target().text(2, "lease"));
    call.permitted("lease", lease.unit());
    if (!call.method().equals("GET")) {
      call.caller().checkOwner("lease", lease);
    }
    return lease;
  }
}
