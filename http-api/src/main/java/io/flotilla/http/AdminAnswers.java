package io.flotilla.http;

import static io.flotilla.http.Answers.json;
import static io.flotilla.http.Answers.problem;

import io.flotilla.cluster.admin.ClusterAdmin;
import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.http.Problem.Kind;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.Location;

/** Maps the outcomes of operators' requests to status codes. Routes of the cluster, of shards and of access share them. */
public final class AdminAnswers {
  private static final HttpResponse OK = HttpResponse.create();

  private AdminAnswers() {}

  /** The response to an administrative operation. {@code done} is the response if the operation succeeded. */
  public static HttpResponse of(AdminReply reply, HttpResponse done) {
    return switch (reply) {
      case AdminReply.Done _ -> done;
      case AdminReply.InProgress(var detail, var subject) -> json(Map.of("detail", detail)).withStatus(202).addHeader(Location.create("/v1/" + subject));
      case AdminReply.NotFound(var detail) -> problem(Problem.of(Kind.NOT_FOUND, detail));
      case AdminReply.Conflict(var detail) -> problem(Problem.of(Kind.CONFLICT, detail));
      case AdminReply.Invalid(var detail) -> problem(Problem.badRequest(detail));
      case AdminReply.Unavailable(var detail) -> problem(Problem.unavailable(detail, 1));
      case AdminReply.OutcomeUnknown(var detail) -> problem(Problem.outcomeUnknown(detail));
    };
  }

  /** Shows what {@code meta} or the planner has answered. */
  public static <T> CompletionStage<HttpResponse> show(CompletionStage<Optional<T>> answer, Function<T, CompletionStage<HttpResponse>> show) {
    return answer.thenCompose(known -> known.map(show).orElseGet(() -> CompletableFuture.completedFuture(of(ClusterAdmin.NO_META_LEADER, OK))));
  }

  /** Shows the state after a change. If that state cannot be read, the response must not say that the change was not applied. */
  public static CompletionStage<HttpResponse> after(CompletionStage<AdminReply> change, Supplier<CompletionStage<HttpResponse>> show) {
    return change.thenCompose(reply -> reply instanceof AdminReply.Done
        ? show.get().thenApply(shown -> shown.status().isSuccess() ? shown : json(Map.of("detail", "done, but the new state cannot be shown")))
        : CompletableFuture.completedFuture(of(reply, OK)));
  }
}
