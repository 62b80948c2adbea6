package io.flotilla.http.cluster;

import io.flotilla.cluster.recovery.RecoveryReply;
import io.flotilla.http.Answers;
import io.flotilla.http.Bodies;
import io.flotilla.http.Call;
import io.flotilla.http.Problem;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import java.util.List;
import java.util.SortedSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** {@code /v1/cluster/recover}: brings back the groups that have lost half of their voters. */
public final class RecoveryRoutes {
  private final Function<SortedSet<String>, CompletionStage<RecoveryReply>> recovery;
  private final Bodies bodies;

  /** {@code recovery} gets the names of the lost nodes. */
  public RecoveryRoutes(Function<SortedSet<String>, CompletionStage<RecoveryReply>> recovery, Bodies bodies) {
    this.recovery = recovery;
    this.bodies = bodies;
  }

  public List<Route> routes() {
    return List.of(Route.post("/v1/cluster/recover", RequiredPermission.ADMIN, this::recover));
  }

  private CompletionStage<Response> recover(Call call) {
    return bodies.readObject(call, List.of("lost"),
        body -> recovery.apply(ClusterRoutes.nodes(body, "lost", true)).thenApply(RecoveryRoutes::answer));
  }

  private static Response answer(RecoveryReply reply) {
    return switch (reply) {
      case RecoveryReply.Finished finished -> Answers.json(finished);
      case RecoveryReply.InProgress progress -> Answers.json(progress).withStatus(202);
      case RecoveryReply.Conflict(var detail) -> Answers.problem(Problem.of(Problem.Kind.CONFLICT, detail));
      case RecoveryReply.Invalid(var detail) -> Answers.problem(Problem.badRequest(detail));
    };
  }
}
