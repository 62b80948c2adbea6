package io.flotilla.http.cluster;

import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.http.AdminAnswers;
import io.flotilla.http.Answers;
import io.flotilla.http.AsOfHeader;
import io.flotilla.http.Call;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** {@code /v1/reclaim}: frees the disk space of deleted data on the node that gets the request. */
public final class SpaceRoutes {
  private static final long WAIT_SECONDS = 50;

  private record Reclaimed(String id, boolean reclaimed) {}

  private final String nodeId;
  private final Supplier<CompletionStage<AdminReply>> reclaimer;

  public SpaceRoutes(String nodeId, Supplier<CompletionStage<AdminReply>> reclaimer) {
    this.nodeId = nodeId;
    this.reclaimer = reclaimer;
  }

  public List<Route> routes() {
    return List.of(Route.post("/v1/reclaim", RequiredPermission.OPERATE, this::reclaim));
  }

  private CompletionStage<Response> reclaim(Call call) {
    AsOfHeader.checkAbsent(call);
    call.query();
    AdminReply inProgress = new AdminReply.InProgress(nodeId + " is still reclaiming space", "nodes/" + nodeId);
    return reclaimer.get().toCompletableFuture().completeOnTimeout(inProgress, WAIT_SECONDS, TimeUnit.SECONDS)
        .thenApply(reply -> AdminAnswers.of(reply, Answers.json(new Reclaimed(nodeId, true))));
  }
}
