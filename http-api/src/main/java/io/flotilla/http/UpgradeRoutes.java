package io.flotilla.http;

import io.flotilla.cluster.upgrade.NodeVersion;
import io.flotilla.cluster.upgrade.UpgradeAdmin;
import io.flotilla.cluster.upgrade.UpgradeStatus;
import io.flotilla.codec.Level;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** {@code /v1/cluster/upgrade}: shows the versions of the nodes, and raises the cluster's level. */
final class UpgradeRoutes {
  // The responses. See Json.write.
  private record Status(Optional<Integer> level, int highestLevel, boolean finished, Optional<String> next, List<NodeJson> nodes,
      List<GroupJson> groups) {}

  private record NodeJson(String id, boolean answered, Optional<String> version, Optional<Integer> highestLevel,
      Optional<Integer> folderLevel) {}

  private record GroupJson(String id, Optional<Integer> level) {}

  private record Finished(int level, boolean finished) {}

  private final UpgradeAdmin upgrades;

  UpgradeRoutes(UpgradeAdmin upgrades) {
    this.upgrades = upgrades;
  }

  CompletionStage<HttpResponse> status(Call call) {
    call.query();
    return Answers.show(upgrades.status(), status -> CompletableFuture.completedFuture(Answers.json(json(status))));
  }

  CompletionStage<HttpResponse> finish(Call call) {
    call.query();
    return upgrades.finish().thenApply(reply -> Answers.of(reply, Answers.json(new Finished(Level.HIGHEST, true))));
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
