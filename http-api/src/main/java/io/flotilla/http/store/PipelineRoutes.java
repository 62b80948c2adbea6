package io.flotilla.http.store;

import io.flotilla.http.BodyLimit;
import io.flotilla.http.Call;
import io.flotilla.http.HttpContext;
import io.flotilla.http.LineAnswer;
import io.flotilla.http.Problem;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import io.flotilla.http.WriteHeaders;
import io.flotilla.kv.KvClient;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** {@code POST /v1/pipeline}: many independent operations in one request. */
final class PipelineRoutes {
  private static final List<String> MEDIA_TYPES = List.of("application/jsonl", "application/x-ndjson");

  private final KvClient client;
  private final HttpContext http;
  private final PipelineMetrics metrics;

  PipelineRoutes(KvClient client, HttpContext http, MeterRegistry registry) {
    this.client = client;
    this.http = http;
    this.metrics = new PipelineMetrics(registry, http.load());
  }

  List<Route> routes() {
    return List.of(Route.post("/v1/pipeline", RequiredPermission.READ, this::pipeline));
  }

  /** The body counts against the budget until the last operation has ended. The response may begin before that. */
  private CompletionStage<Response> pipeline(Call call) {
    long startedNanos = System.nanoTime();
    call.query();
    call.checkMediaType(MEDIA_TYPES);
    WriteHeaders headers = WriteHeaders.of(call);
    headers.checkUnconditional("not allowed for a pipeline; put a condition into each line instead");
    headers.checkUnstamped("not allowed for a pipeline; put session and sequence into each line instead");
    CompletableFuture<Response> response = new CompletableFuture<>();
    var _ = http.bodies().read(call.request(), BodyLimit.ofBatch(http.settings()), body -> {
      List<PipelineParser.Line> lines = PipelineParser.parse(body, http.settings().maxValueBytes(), call.caller());
      boolean hasForbidden = lines.stream().anyMatch(PipelineRoutes::isForbidden);
      call.request().report().splitIntoParts();
      LineAnswer answer = http.lineAnswer(call, lines.size());
      var _ = answer.response()
          .thenAccept(begun -> response.complete(hasForbidden ? begun.asPartlyForbidden() : begun));
      return new PipelineRun(client, http, call, answer, metrics, startedNanos).start(lines);
    }).exceptionally(failure -> {
      response.completeExceptionally(failure);
      return null;
    });
    return response;
  }

  private static boolean isForbidden(PipelineParser.Line line) {
    return line instanceof PipelineParser.Refused(var problem, _)
        && (problem.kind() == Problem.Kind.FORBIDDEN || problem.kind() == Problem.Kind.UNAUTHORIZED);
  }
}
