package io.flotilla.http;

import io.flotilla.cluster.admin.ClusterAdmin;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.metrics.ReplicaGauges;
import io.flotilla.metrics.StoreGauges;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** {@code /livez}, {@code /readyz}, {@code /metrics}: for orchestrators and monitoring. */
final class OperationsRoutes {
  private static final ContentType PROMETHEUS_TEXT = ContentTypes.parse("text/plain; version=0.0.4; charset=utf-8");

  private final ClusterAdmin admin;
  private final Credentials credentials;
  private final PrometheusMeterRegistry registry;
  private final ReplicaGauges gauges;
  private final StoreGauges storeGauges;

  OperationsRoutes(ClusterAdmin admin, GroupClient groups, Credentials credentials, PrometheusMeterRegistry registry) {
    this.credentials = credentials;
    this.admin = admin;
    this.registry = registry;
    this.gauges = new ReplicaGauges(registry);
    this.storeGauges = new StoreGauges(registry, groups);
  }

  CompletionStage<HttpResponse> livez(Call call) {
    call.query();
    return CompletableFuture.completedFuture(status("alive"));
  }

  CompletionStage<HttpResponse> readyz(Call call) {
    call.query();
    return admin.readiness().thenApply(readiness -> {
      List<String> reasons = readiness.ready() && !credentials.isReady() ? List.of(Credentials.NO_NAMES) : readiness.reasons();
      return reasons.isEmpty() ? status("ready") : Answers.problem(Problem.unavailable(String.join("; ", reasons), 1)
          .with(Map.of("reasons", reasons, "groupsWithoutLeader", readiness.groupsWithoutLeader())));
    });
  }

  CompletionStage<HttpResponse> metrics(Call call) {
    call.query();
    return admin.localReplicas().exceptionally(_ -> Collections.emptySortedMap()).thenCompose(replicas -> {
      gauges.show(replicas);
      return storeGauges.refresh(replicas.keySet());
    }).thenApplyAsync(_ -> HttpResponse.create().withEntity(HttpEntities.create(PROMETHEUS_TEXT, registry.scrape().getBytes(StandardCharsets.UTF_8))));
  }

  private static HttpResponse status(String word) {
    return Answers.json(Map.of("status", word));
  }
}
