package io.flotilla.http.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.flotilla.cluster.admin.ClusterAdmin;
import io.flotilla.cluster.admin.PlacementAdmin;
import io.flotilla.cluster.admin.RegistryChanges;
import io.flotilla.cluster.admin.Samples;
import io.flotilla.cluster.placement.ChunkSurvey;
import io.flotilla.cluster.placement.NodeReport;
import io.flotilla.cluster.placement.Survey;
import io.flotilla.cluster.planner.Overview;
import io.flotilla.cluster.registry.NodeEntry;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.http.AdminAnswers;
import io.flotilla.http.Answers;
import io.flotilla.http.AsOfHeader;
import io.flotilla.http.Bodies;
import io.flotilla.http.Call;
import io.flotilla.http.Durations;
import io.flotilla.http.Problem;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import io.flotilla.raft.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** {@code /v1/nodes} and {@code /v1/balance}: tells the planner what operators want, and shows its plan. */
public final class PlacementRoutes {
  private static final Duration MAX_PAUSE = Duration.ofDays(30);

  // The responses. See Json.write.

  private record Nodes(List<NodeJson> nodes) {}

  private record NodeJson(String id, String zone, String state, int replicas, long leaders, Optional<Long> freeBytes, List<String> waiting,
      Optional<Samples.Heap> heap, Optional<Samples.Disk> disk, boolean expendable, List<String> neededBy, boolean reachable,
      Optional<Long> chunks, @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean witness) {}

  private record BalanceJson(boolean enabled, List<StepJson> planned, List<StepJson> waiting) {}

  private record StepJson(String subject, String change, String reason, Optional<String> waitingFor) {}

  private record RegistryJson(long number, Set<String> groups, Set<String> removing) {}

  private record Removed(String id, boolean removed) {}

  private record Unpinned(String id, boolean pinned) {}

  private final PlacementAdmin admin;
  private final ClusterAdmin cluster;
  private final Samples samples;
  private final Bodies bodies;

  public PlacementRoutes(PlacementAdmin admin, ClusterAdmin cluster, Samples samples, Bodies bodies) {
    this.cluster = cluster;
    this.samples = samples;
    this.admin = admin;
    this.bodies = bodies;
  }

  public List<Route> routes() {
    return List.of(
        Route.get("/v1/registry", RequiredPermission.OPERATE, this::registry),
        Route.get("/v1/nodes", RequiredPermission.NAME, this::nodes),
        Route.get("/v1/nodes/samples", RequiredPermission.NAME, this::samples),
        Route.get("/v1/nodes/{node}", RequiredPermission.NAME, this::node),
        Route.delete("/v1/nodes/{node}", RequiredPermission.OPERATE, this::remove),
        Route.post("/v1/nodes/{node}/drain", RequiredPermission.OPERATE, this::drain),
        Route.post("/v1/nodes/{node}/pause", RequiredPermission.OPERATE, this::pause),
        Route.post("/v1/nodes/{node}/resume", RequiredPermission.OPERATE, this::resume),
        Route.delete("/v1/groups/{group}/pin", RequiredPermission.OPERATE, this::unpinGroup),
        Route.get("/v1/balance", RequiredPermission.OPERATE, this::balance),
        Route.put("/v1/balance", RequiredPermission.OPERATE, this::setBalance));
  }

  private CompletionStage<Response> registry(Call call) {
    call.query();
    return AdminAnswers.show(admin.registry(), registry ->
        CompletableFuture.completedFuture(
            Answers.json(new RegistryJson(registry.number(), registry.groups().keySet(), registry.removedGroups().keySet()))));
  }

  private CompletionStage<Response> nodes(Call call) {
    call.query();
    return showNodes(nodes -> Answers.json(new Nodes(nodes)));
  }

  private CompletionStage<Response> samples(Call call) {
    return samples.after(call.query("after").number("after", 0, Long.MAX_VALUE).orElse(0)).thenApply(nodes -> Answers.json(Map.of("nodes", nodes)));
  }

  private CompletionStage<Response> node(Call call) {
    call.query();
    return node(call.nodeId());
  }

  private CompletionStage<Response> node(String id) {
    return showNodes(nodes -> nodes.stream().filter(node -> node.id().equals(id)).findFirst().map(Answers::json)
        .orElseGet(() -> Answers.problem(Problem.of(Problem.Kind.NOT_FOUND, "node %s does not exist".formatted(id)))));
  }

  private CompletionStage<Response> drain(Call call) {
    String id = call.nodeId();
    Duration wait = call.query("wait").string("wait").map(text -> Durations.parse("query parameter wait", text, Duration.ZERO, RegistryChanges.WAIT))
        .orElse(RegistryChanges.WAIT);
    return AdminAnswers.after(adminFor(call).drain(id, wait), () -> node(id));
  }

  private CompletionStage<Response> resume(Call call) {
    call.query();
    String id = call.nodeId();
    return AdminAnswers.after(adminFor(call).resume(id), () -> node(id));
  }

  private CompletionStage<Response> pause(Call call) {
    String id = call.nodeId();
    return bodies.readObject(call, List.of("for"), body -> AdminAnswers.after(
        adminFor(call).pause(id, Durations.parse(body.pointer("for"), body.string("for"), Duration.ofSeconds(1), MAX_PAUSE)), () -> node(id)));
  }

  private CompletionStage<Response> remove(Call call) {
    call.query();
    String id = call.nodeId();
    return adminFor(call).remove(id).thenApply(reply -> AdminAnswers.of(reply, Answers.json(new Removed(id, true))));
  }

  private CompletionStage<Response> unpinGroup(Call call) {
    call.query();
    String id = call.groupId();
    return adminFor(call).unpin(id).thenApply(reply -> AdminAnswers.of(reply, Answers.json(new Unpinned(id, false))));
  }

  private CompletionStage<Response> balance(Call call) {
    call.query();
    return show(overview -> Answers.json(new BalanceJson(overview.survey().isBalancing(), stepsOf(overview, false), stepsOf(overview, true))));
  }

  private CompletionStage<Response> setBalance(Call call) {
    AsOfHeader.checkAbsent(call);
    return bodies.readObject(call, List.of("enabled"), body -> AdminAnswers.after(admin.setBalancing(body.bool("enabled")), () -> balance(call)));
  }

  private PlacementAdmin adminFor(Call call) {
    return admin.asOf(AsOfHeader.of(call));
  }

  private CompletionStage<Response> show(Function<Overview, Response> show) {
    return AdminAnswers.show(admin.overview(), show.andThen(CompletableFuture::completedFuture));
  }

  private CompletionStage<Response> showNodes(Function<List<NodeJson>, Response> show) {
    return AdminAnswers.show(admin.overview(), overview -> {
      Registry registry = overview.survey().registry();
      return admin.chunks(registry).thenCompose(chunks -> cluster.nodes().thenCombine(samples.after(0), (views, sampled) ->
          show.apply(registry.currentNodes().stream().map(node -> json(node, overview, chunks, views, sampled)).toList())));
    });
  }

  private static NodeJson json(NodeEntry node, Overview overview, ChunkSurvey chunks, List<ClusterAdmin.NodeView> views,
      List<Samples.OfNode> sampled) {
    Survey survey = overview.survey();
    String id = node.id();
    List<String> neededBy = views.stream().filter(view -> view.id().equals(id)).flatMap(view -> view.neededBy().stream()).toList();
    Optional<Samples.Sample> latest = sampled.stream().filter(of -> of.id().equals(id) && of.answered())
        .flatMap(of -> of.samples().reversed().stream()).findFirst();
    boolean isReachable = views.stream().anyMatch(view -> view.id().equals(id) && view.state().equals("up"));
    return new NodeJson(id, node.zone(), survey.labelOf(node, isReachable, chunks), survey.registry().groupsOn(id).size(),
        survey.registry().groups().values().stream().flatMap(group -> survey.leaderOf(group).stream()).filter(id::equals).count(),
        Optional.ofNullable(survey.reports().get(id)).map(NodeReport::freeBytes),
        overview.plan().steps().stream().filter(step -> step.nodes().contains(id))
            .flatMap(step -> step.waitingFor().map(reason -> "%s (%s)".formatted(step.change(), reason)).stream()).toList(),
        latest.map(Samples.Sample::heap), latest.map(Samples.Sample::disk), neededBy.isEmpty(), neededBy, isReachable,
        chunks.chunksOn(id), PeerId.isWitness(id));
  }

  private static List<StepJson> stepsOf(Overview overview, boolean waiting) {
    return overview.plan().steps().stream().filter(step -> step.isWaiting() == waiting)
        .map(step -> new StepJson(step.subject().name().toLowerCase(Locale.ROOT), step.change(), step.reason(), step.waitingFor())).toList();
  }
}
