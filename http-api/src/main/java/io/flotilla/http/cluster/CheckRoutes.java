package io.flotilla.http.cluster;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.check.CheckReply;
import io.flotilla.cluster.check.CheckVerdict;
import io.flotilla.cluster.check.LastCheck;
import io.flotilla.http.AdminAnswers;
import io.flotilla.http.Answers;
import io.flotilla.http.AsOfHeader;
import io.flotilla.http.Call;
import io.flotilla.http.Problem;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** {@code /v1/groups/{group}/check} and {@code /v1/checks}: compares the replicas of a group, and shows the last verdicts. */
public final class CheckRoutes {
  // The responses. See Json.write.
  private record Running(String group, long index, SortedMap<String, Long> hashedBytes) {}

  private record Verdict(String group, String outcome, long index, List<String> minority, String text, String time) {}

  private record Verdicts(List<Verdict> checks) {}

  private final Function<String, CompletionStage<CheckReply>> begin;
  private final BiFunction<String, Long, CompletionStage<CheckReply>> progress;
  private final Supplier<CompletionStage<Optional<SortedMap<String, LastCheck>>>> lastChecks;

  public CheckRoutes(Function<String, CompletionStage<CheckReply>> begin, BiFunction<String, Long, CompletionStage<CheckReply>> progress,
      Supplier<CompletionStage<Optional<SortedMap<String, LastCheck>>>> lastChecks) {
    this.begin = begin;
    this.progress = progress;
    this.lastChecks = lastChecks;
  }

  public List<Route> routes() {
    return List.of(
        Route.post("/v1/groups/{group}/check", RequiredPermission.ADMIN, this::begin),
        Route.get("/v1/groups/{group}/check", RequiredPermission.ADMIN, this::follow).asWaiting(),
        Route.get("/v1/checks", RequiredPermission.NAME, this::list));
  }

  private CompletionStage<Response> begin(Call call) {
    AsOfHeader.checkAbsent(call);
    call.query();
    String groupId = call.groupId();
    return begin.apply(groupId).thenApply(reply -> answer(groupId, reply));
  }

  private CompletionStage<Response> follow(Call call) {
    long index = call.query("index").number("index", 1, Long.MAX_VALUE).orElseThrow(() ->
        Problem.badRequest("query parameter index: missing, must be the one that POST has returned").refused());
    String groupId = call.groupId();
    return progress.apply(groupId, index).thenApply(reply -> answer(groupId, reply));
  }

  private CompletionStage<Response> list(Call call) {
    call.query();
    return AdminAnswers.show(lastChecks.get(), checks -> completedFuture(Answers.json(new Verdicts(checks.entrySet().stream()
        .map(check -> json(check.getKey(), check.getValue().verdict(), check.getValue().timeMillis())).toList()))));
  }

  private static Response answer(String groupId, CheckReply reply) {
    return switch (reply) {
      case CheckReply.Running(long index, var hashedBytes) -> Answers.json(new Running(groupId, index, hashedBytes))
          .withStatus(202).withHeader("Location", "/v1/groups/%s/check?index=%s".formatted(groupId, index));
      case CheckReply.Ended(var verdict) -> answerEnd(groupId, verdict);
      case CheckReply.Refused(var reason) -> AdminAnswers.of(reason, Answers.problem(Problem.internalError()));
    };
  }

  /** A failure is not a 503. Otherwise clients and proxies would wait for the same failure at each other node. */
  private static Response answerEnd(String groupId, CheckVerdict verdict) {
    Verdict json = json(groupId, verdict, System.currentTimeMillis());
    return switch (verdict.outcome()) {
      case EQUAL, DIFFERENT -> Answers.json(json);
      case FAILED -> Answers.problem(
          Problem.of(Problem.Kind.CONFLICT, "the check of %s has failed: %s".formatted(groupId, verdict.text())).with(Map.of("check", json)));
    };
  }

  private static Verdict json(String groupId, CheckVerdict verdict, long timeMillis) {
    return new Verdict(groupId, verdict.outcome().label(), verdict.index(), verdict.minority(), verdict.text(),
        Instant.ofEpochMilli(timeMillis).toString());
  }
}
