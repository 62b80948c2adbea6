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

/** Maps the outcomes of operators' requests to status codes. Routes of the cluster, of shards and of access share them. */
public final class AdminAnswers {
  private static final Response OK = Response.of(Content.NONE);

  private AdminAnswers() {}

  /** The response to an administrative operation. {@code done} is the response if the operation succeeded. */
  public static Response of(AdminReply reply, Response done) {
    return switch (reply) {
      case AdminReply.Done _ -> done;
      case AdminReply.InProgress(var detail, var subject) -> json(Map.of("detail", detail)).withStatus(202).withHeader("Location", "/v1/" + subject);
      case AdminReply.NotFound(var detail) -> problem(Problem.of(Kind.NOT_FOUND, detail));
      case AdminReply.Conflict(var detail) -> problem(Problem.of(Kind.CONFLICT, detail));
      case AdminReply.Invalid(var detail) -> problem(Problem.badRequest(detail));
      case AdminReply.Unavailable(var detail) -> problem(Problem.unavailable(detail, 1));
      case AdminReply.OutcomeUnknown(var detail) -> problem(Problem.outcomeUnknown(detail));
    };
  }

  /** Shows what {@code meta} or the planner has answered. */
  public static <T> CompletionStage<Response> show(CompletionStage<Optional<T>> answer, Function<T, CompletionStage<Response>> show) {
    return answer.thenCompose(known -> known.map(show).orElseGet(() -> CompletableFuture.completedFuture(of(ClusterAdmin.NO_META_LEADER, OK))));
  }

  /** Shows the state after a change. If that state cannot be read, the response must not say that the change was not applied. */
  public static CompletionStage<Response> after(CompletionStage<AdminReply> change, Supplier<CompletionStage<Response>> show) {
    return change.thenCompose(reply -> reply instanceof AdminReply.Done
        ? show.get().thenApply(shown -> shown.isSuccess() ? shown : json(Map.of("detail", "done, but the new state cannot be shown")))
        : CompletableFuture.completedFuture(of(reply, OK)));
  }
}
