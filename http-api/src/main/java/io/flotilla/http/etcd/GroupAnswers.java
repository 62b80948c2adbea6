package io.flotilla.http.etcd;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.ClusterView;
import io.flotilla.etcd.gateway.EtcdGroup;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.http.Answers;
import io.flotilla.http.Call;
import io.flotilla.http.Problem;
import io.flotilla.http.Response;
import java.util.concurrent.CompletionStage;

/** Turns the replies of etcd's group into responses. */
final class GroupAnswers {
  private GroupAnswers() {}

  /** Refuses the request in a cluster without the group. A node that has just started does not know yet. */
  static void requireGroup(ClusterDirectory directory) {
    ClusterView view = directory.latest();
    if (view.version() <= 0) {
      throw Problem.unavailable("this node has not received the list of groups yet", 1).refused();
    }
    if (!view.members().containsKey(EtcdGroup.ID)) {
      throw Problem.of(Problem.Kind.NOT_FOUND,
          "the cluster has no keys of etcd; a node creates their group if flotilla.etcd.port is set").refused();
    }
  }

  static CompletionStage<Response> orProblem(Call call, CompletionStage<Response> response) {
    return response.exceptionallyCompose(failure -> EtcdError.in(failure)
        .<CompletionStage<Response>>map(error -> completedFuture(Answers.problem(problemOf(call, error))))
        .orElseGet(() -> failedFuture(failure)));
  }

  private static Problem problemOf(Call call, EtcdError error) {
    if (error.equals(EtcdError.NO_SPACE)) {
      return Problem.of(Problem.Kind.CONFLICT,
          "the group %s is full; its nodes need more free disk space, or a larger heap".formatted(EtcdGroup.ID));
    }
    String detail = "the group %s cannot respond (%s)".formatted(EtcdGroup.ID, error.message());
    return call.isRead() || error.equals(EtcdError.TOO_MANY_REQUESTS)
        ? Problem.unavailable(detail, 1)
        : Problem.outcomeUnknown(detail);
  }
}
