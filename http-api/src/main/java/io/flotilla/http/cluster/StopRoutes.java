package io.flotilla.http.cluster;

import io.flotilla.cluster.admin.StopPermit;
import io.flotilla.http.Answers;
import io.flotilla.http.AsOfHeader;
import io.flotilla.http.Call;
import io.flotilla.http.Problem;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** {@code /v1/nodes/{node}/prepare-stop}: permits the stop of the node that gets the request. */
public final class StopRoutes {
  private record Verdict(String id, boolean okToStop, List<String> reasons) {}

  private final String nodeId;
  private final Supplier<CompletionStage<Optional<List<String>>>> permit;

  /** {@code permit} is {@link StopPermit#request}. */
  public StopRoutes(String nodeId, Supplier<CompletionStage<Optional<List<String>>>> permit) {
    this.nodeId = nodeId;
    this.permit = permit;
  }

  public List<Route> routes() {
    return List.of(Route.post("/v1/nodes/{node}/prepare-stop", RequiredPermission.OPERATE, this::prepare));
  }

  /** After a 503, a client tries its next endpoint, which may be the right node. */
  private CompletionStage<Response> prepare(Call call) {
    AsOfHeader.checkAbsent(call);
    call.query();
    if (!call.nodeId().equals(nodeId)) {
      throw Problem.unavailable("node '%s': must get this request itself, but this is %s".formatted(call.nodeId(), nodeId), 1).refused();
    }
    return permit.get().thenApply(obstacles -> obstacles.map(reasons -> Answers.json(new Verdict(nodeId, reasons.isEmpty(), reasons)))
        .orElseGet(() -> Answers.problem(Problem.unavailable(nodeId + " is not a member, or has not received the list of nodes yet", 1))));
  }
}
