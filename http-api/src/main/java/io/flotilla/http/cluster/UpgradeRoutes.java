package io.flotilla.http.cluster;

import io.flotilla.cluster.upgrade.NodeVersion;
import io.flotilla.cluster.upgrade.UpgradeAdmin;
import io.flotilla.cluster.upgrade.UpgradeStatus;
import io.flotilla.codec.Level;
import io.flotilla.http.AdminAnswers;
import io.flotilla.http.Answers;
import io.flotilla.http.Call;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** {@code /v1/cluster/upgrade}: shows the versions of the nodes, and raises the cluster's level. */
public final class UpgradeRoutes {
  // The responses. See Json.write.
  private record Status(Optional<Integer> level, int highestLevel, boolean finished, Optional<String> next, List<NodeJson> nodes,
      List<GroupJson> groups) {}

  private record NodeJson(String id, boolean answered, Optional<String> version, Optional<Integer> highestLevel,
      Optional<Integer> folderLevel) {}

  private record GroupJson(String id, Optional<Integer> level) {}

  private record Finished(int level, boolean finished) {}

  private final UpgradeAdmin upgrades;

  public UpgradeRoutes(UpgradeAdmin upgrades) {
    this.upgrades = upgrades;
  }

  public List<Route> routes() {
    return List.of(
        Route.get("/v1/cluster/upgrade", RequiredPermission.NAME, this::status),
        Route.post("/v1/cluster/upgrade", RequiredPermission.ADMIN, this::finish));
  }

  private CompletionStage<Response> status(Call call) {
    call.query();
    return AdminAnswers.show(upgrades.status(), status -> CompletableFuture.completedFuture(Answers.json(json(status))));
  }

  private CompletionStage<Response> finish(Call call) {
    call.query();
    return upgrades.finish().thenApply(reply -> AdminAnswers.of(reply, Answers.json(new Finished(Level.HIGHEST, true))));
  }

  private static Status json(UpgradeStatus status) {
    return new Status(status.level(), Level.HIGHEST, status.isFinished(), status.nextStep(),
        status.nodes().entrySet().stream().map(node -> json(node.getKey(), node.getValue())).toList(),
        status.groups().entrySet().stream().map(group -> new GroupJson(group.getKey(), group.getValue())).toList());
  }

  private static NodeJson json(String id, Optional<NodeVersion> node) {
    return new NodeJson(id, node.isPresent(), node.map(NodeVersion::version), node.map(NodeVersion::highestLevel),
        node.map(NodeVersion::folderLevel));
  }
}
