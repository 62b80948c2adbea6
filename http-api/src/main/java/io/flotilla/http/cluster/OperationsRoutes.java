package io.flotilla.http.cluster;

import io.flotilla.cluster.admin.ClusterAdmin;
import io.flotilla.cluster.node.ClientAdmission;
import io.flotilla.http.Answers;
import io.flotilla.http.Call;
import io.flotilla.http.Problem;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import io.flotilla.metrics.GaugeRefresh;
import io.flotilla.metrics.ReplicaGauges;
import io.flotilla.raft.PeerId;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** {@code /livez}, {@code /readyz}, {@code /metrics}: for orchestrators and monitoring. */
public final class OperationsRoutes {
  private static final String PROMETHEUS_TEXT = "text/plain; version=0.0.4; charset=UTF-8";
  /** kubectl adds its own time limit to each URL, and enforces it itself. */
  private static final String CLIENT_TIMEOUT = "timeout";

  private final ClusterAdmin admin;
  private final Supplier<Optional<String>> whyNotAlive;
  private final Supplier<List<String>> whyNotReady;
  private final ClientAdmission admission;
  private final PrometheusMeterRegistry registry;
  private final ReplicaGauges gauges;
  private final GaugeRefresh refresh;

  /** {@code whyNotReady} and {@code refresh} ask the node's services. */
  public OperationsRoutes(ClusterAdmin admin, Supplier<Optional<String>> whyNotAlive, Supplier<List<String>> whyNotReady,
      ClientAdmission admission, PrometheusMeterRegistry registry, GaugeRefresh refresh) {
    this.admin = admin;
    this.whyNotAlive = whyNotAlive;
    this.whyNotReady = whyNotReady;
    this.admission = admission;
    this.registry = registry;
    this.gauges = new ReplicaGauges(registry);
    this.refresh = refresh;
  }

  public List<Route> routes() {
    return List.of(
        Route.get("/livez", RequiredPermission.NOTHING, this::livez).asProbe(),
        Route.get("/readyz", RequiredPermission.NOTHING, call -> readyz(call, UnaryOperator.identity())).asProbe(),
        Route.get("/readyz/traffic", RequiredPermission.NOTHING, call -> readyz(call, this::forTraffic)).asProbe(),
        Route.get("/metrics", RequiredPermission.NAME, this::metrics).asProbe());
  }

  private CompletionStage<Response> livez(Call call) {
    call.query(CLIENT_TIMEOUT);
    return CompletableFuture.completedFuture(
        whyNotAlive.get().map(reason -> Answers.problem(Problem.unavailable(reason, 1))).orElseGet(() -> status("alive")));
  }

  private ClusterAdmin.Readiness forTraffic(ClusterAdmin.Readiness readiness) {
    return readiness.forTraffic().withServices(admission.isOpen() ? List.of() : List.of(ClientAdmission.CLOSED));
  }

  private CompletionStage<Response> readyz(Call call, UnaryOperator<ClusterAdmin.Readiness> purpose) {
    call.query(CLIENT_TIMEOUT);
    return admin.readiness().thenApply(purpose).thenApply(readiness -> {
      List<String> reasons = readiness.withServices(whyNotReady.get()).reasons();
      return reasons.isEmpty() ? status("ready") : Answers.problem(Problem.unavailable(String.join("; ", reasons), 1)
          .with(Map.of("reasons", reasons, "groupsWithoutLeader", readiness.groupsWithoutLeader(),
              "groupsToRepair", readiness.groupsToRepair(), "removed", readiness.isRemoved())));
    });
  }

  private CompletionStage<Response> metrics(Call call) {
    call.query();
    return refreshGauges().thenApplyAsync(_ -> Response.of(PROMETHEUS_TEXT, registry.scrape().getBytes(StandardCharsets.UTF_8)));
  }

  /** Updates the gauges whose figures come from the node's replicas. */
  public CompletionStage<?> refreshGauges() {
    return admin.localReplicas().exceptionally(_ -> Collections.emptySortedMap()).thenCompose(replicas -> {
      gauges.show(replicas);
      boolean isWitness = replicas.values().stream().map(ClusterAdmin.ReplicaView::node).anyMatch(PeerId::isWitness);
      return refresh.refresh(isWitness ? Set.of() : replicas.keySet()); // A witness has no state to measure.
    });
  }

  private static Response status(String word) {
    return Answers.json(Map.of("status", word));
  }
}
