package io.flotilla.http;

import io.flotilla.cluster.admin.PlacementAdmin;
import io.flotilla.cluster.admin.RegistryChanges;
import io.flotilla.cluster.placement.NodeReport;
import io.flotilla.cluster.placement.Survey;
import io.flotilla.cluster.planner.Overview;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** {@code /v1/nodes} and {@code /v1/balance}: tells the planner what operators want, and shows its plan. */
final class PlacementRoutes {
  private static final Duration MAX_PAUSE = Duration.ofDays(30);

  // The responses. See Json.write.

  private record Nodes(List<NodeJson> nodes) {}

  private record NodeJson(String id, String zone, String state, int replicas, long leaders, Optional<Long> freeBytes, List<String> waiting) {}

  private record BalanceJson(boolean enabled, List<StepJson> planned, List<StepJson> waiting) {}

  private record StepJson(String subject, String change, String reason, Optional<String> waitingFor) {}

  private record Removed(String id, boolean removed) {}

  private record Unpinned(String id, boolean pinned) {}

  private final PlacementAdmin admin;
  private final Bodies bodies;

  PlacementRoutes(PlacementAdmin admin, Bodies bodies) {
    this.admin = admin;
    this.bodies = bodies;
  }

  CompletionStage<HttpResponse> nodes(Call call) {
    call.query();
    return show(overview -> Answers.json(new Nodes(nodesOf(overview))));
  }

  CompletionStage<HttpResponse> node(Call call) {
    call.query();
    return node(call.id("node"));
  }

  private CompletionStage<HttpResponse> node(String id) {
    return show(overview -> nodesOf(overview).stream().filter(node -> node.id().equals(id)).findFirst().map(Answers::json)
        .orElseGet(() -> Answers.problem(Problem.of(Problem.Kind.NOT_FOUND, "node %s does not exist".formatted(id)))));
  }

  CompletionStage<HttpResponse> drain(Call call) {
    String id = call.id("node");
    Duration wait = call.query("wait").string("wait").map(text -> Durations.parse("query parameter wait", text, Duration.ZERO, RegistryChanges.WAIT))
        .orElse(RegistryChanges.WAIT);
    return Answers.after(admin.drain(id, wait), () -> node(id));
  }

  CompletionStage<HttpResponse> resume(Call call) {
    call.query();
    String id = call.id("node");
    return Answers.after(admin.resume(id), () -> node(id));
  }

  CompletionStage<HttpResponse> pause(Call call) {
    String id = call.id("node");
    return bodies.readObject(call, List.of("for"), body ->
        Answers.after(admin.pause(id, Durations.parse(body.pointer("for"), body.string("for"), Duration.ofSeconds(1), MAX_PAUSE)), () -> node(id)));
  }

  CompletionStage<HttpResponse> remove(Call call) {
    call.query();
    String id = call.id("node");
    return admin.remove(id).thenApply(reply -> Answers.of(reply, Answers.json(new Removed(id, true))));
  }

  CompletionStage<HttpResponse> unpinGroup(Call call) {
    call.query();
    String id = call.id("group");
    return admin.unpin(id).thenApply(reply -> Answers.of(reply, Answers.json(new Unpinned(id, false))));
  }

  CompletionStage<HttpResponse> balance(Call call) {
    call.query();
    return show(overview -> Answers.json(new BalanceJson(overview.survey().isBalancing(), stepsOf(overview, false), stepsOf(overview, true))));
  }

  CompletionStage<HttpResponse> setBalance(Call call) {
    return bodies.readObject(call, List.of("enabled"), body -> Answers.after(admin.setBalancing(body.bool("enabled")), () -> balance(call)));
  }

  private CompletionStage<HttpResponse> show(Function<Overview, HttpResponse> show) {
    return Answers.show(admin.overview(), show.andThen(CompletableFuture::completedFuture));
  }

  private static List<NodeJson> nodesOf(Overview overview) {
    Survey survey = overview.survey();
    List<String> leaders = survey.registry().groups().values().stream().flatMap(group -> survey.leaderOf(group).stream()).toList();
    return survey.registry().currentNodes().stream().map(node -> new NodeJson(node.id(), node.zone(), survey.labelOf(node),
        survey.registry().groupsOn(node.id()).size(), Collections.frequency(leaders, node.id()),
        Optional.ofNullable(survey.reports().get(node.id())).map(NodeReport::freeBytes),
        overview.plan().steps().stream().filter(step -> step.nodes().contains(node.id()))
            .flatMap(step -> step.waitingFor().map(reason -> "%s (%s)".formatted(step.change(), reason)).stream()).toList())).toList();
  }

  private static List<StepJson> stepsOf(Overview overview, boolean waiting) {
    return overview.plan().steps().stream().filter(step -> step.isWaiting() == waiting)
        .map(step -> new StepJson(step.subject().name().toLowerCase(Locale.ROOT), step.change(), step.reason(), step.waitingFor())).toList();
  }
}
