package io.flotilla.cli.admin;

import static io.flotilla.cli.common.AdminRequests.path;

import io.flotilla.cli.common.AdminRequests;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.cli.common.Tables;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Pause;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code flotilla nodes}: the nodes of a cluster, and what each of them waits for. */
@Command(name = "nodes", preprocessor = AdminRequests.ShowByDefault.class,
    subcommands = {OkToStopCommand.class, PrepareStopCommand.class, ReadyCommand.class, IsRemovedCommand.class},
    description = "Shows, drains, pauses, removes and repairs nodes.")
public final class NodesCommand {
  private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

  @Command(name = "list", description = "Shows the nodes with their replicas and leaders, and what they wait for.")
  void list(@Mixin AdminRequests cluster) throws IOException {
    JsonNode nodes = cluster.send(Request.get(path("nodes")));
    Tables table = new Tables("NODE", "ZONE", "STATE", "REPLICAS", "LEADERS", "FREE", "WAITING");
    for (JsonNode node : nodes.path("nodes")) {
      String zone = node.path("zone").asString();
      int more = node.path("waiting").size() - 1;
      table.row(node.path("id").asString(), zone.isEmpty() ? "-" : zone, node.path("state").asString(), node.path("replicas"), node.path("leaders"),
          Tables.size(node.path("freeBytes")),
          node.path("waiting").path(0).asString("-") + (more > 0 ? ", and %d more".formatted(more) : ""));
    }
    cluster.print(nodes, table.text());
  }

  @Command(name = "drain", description = "Moves all replicas and chunks away from a node. After Ctrl-C, the drain continues; 'resume' cancels it.")
  void drain(@Mixin AdminRequests cluster, @Parameters(paramLabel = "NODE") String id,
      @Option(names = "--detach", description = "return as soon as the drain has begun") boolean detach) throws IOException, InterruptedException {
    cluster.beginOnce(Request.of("POST", path("nodes", id, "drain") + "?wait=0s"));
    JsonNode node = cluster.send(Request.get(path("nodes", id)));
    int total = node.path("replicas").asInt();
    String said = "";
    while (!detach && node.path("state").asString().equals("draining")) {
      String progress = "%s: %s of %d replicas left%s%s".formatted(id, node.path("replicas"), total, chunksLeft(node.path("chunks")),
          node.path("waiting").isEmpty() ? "" : "; " + node.path("waiting").path(0).asString());
      if (!progress.equals(said)) {
        cluster.sayProgress(progress);
      }
      said = progress;
      Pause.of(LOOK_AGAIN);
      node = cluster.send(Request.get(path("nodes", id)));
    }
    if (!node.path("state").asString().startsWith("drain")) {
      throw new CommandFailedException(id + " was resumed in the meantime");
    }
    printState(cluster, node);
  }

  private static String chunksLeft(JsonNode chunks) {
    if (chunks.isNull()) {
      return "; the file store does not respond, so its chunks are unknown";
    }
    return chunks.asLong() == 0 ? "" : ", and %s %s of files".formatted(chunks, chunks.asLong() == 1 ? "chunk" : "chunks");
  }

  @Command(name = "pause", description = "Keeps a node's replicas even if it is down, for example during maintenance.")
  void pause(@Mixin AdminRequests cluster, @Parameters(paramLabel = "NODE") String id,
      @Option(names = "--for", required = true, paramLabel = "TIME", description = "how long, such as 30m or 2h") String time) throws IOException {
    printState(cluster, cluster.beginOnce(Request.json("POST", path("nodes", id, "pause"), Map.of("for", time))));
  }

  @Command(name = "resume", description = "Ends a drain or a pause. The node then gets its share of the replicas again.")
  void resume(@Mixin AdminRequests cluster, @Parameters(paramLabel = "NODE") String id) throws IOException {
    printState(cluster, cluster.beginOnce(Request.of("POST", path("nodes", id, "resume"))));
  }

  @Command(name = "remove", description = "Removes a node without replicas and chunks from the cluster.")
  void remove(@Mixin AdminRequests cluster, @Parameters(paramLabel = "NODE") String id) throws IOException {
    cluster.print(cluster.beginOnce(Request.of("DELETE", path("nodes", id))), id + " is removed. You can stop it and delete its data folder.");
  }

  @Command(name = "repair",
      description = "Replaces a node's lost and quarantined replicas. Returns once the new ones have caught up. After Ctrl-C, the repair continues.")
  void repair(@Mixin AdminRequests cluster, @Parameters(paramLabel = "NODE") String id) throws IOException {
    cluster.print(cluster.complete(Request.of("POST", path("nodes", id, "repair"))), id + " has all of its replicas.");
  }

  @Command(name = "reclaim",
      description = "Frees the disk space of deleted data on the node of each endpoint, one after another.")
  void reclaim(@Mixin AdminRequests cluster) throws IOException {
    cluster.completeAtEach(Request.of("POST", path("reclaim")),
        node -> node.path("id").asString() + " has reclaimed the space of deleted data.");
  }

  private static void printState(AdminRequests cluster, JsonNode node) {
    cluster.print(node, "%s is %s.".formatted(node.path("id").asString(), node.path("state").asString()));
  }
}
