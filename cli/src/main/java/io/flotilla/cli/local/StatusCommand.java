package io.flotilla.cli.local;

import static io.flotilla.cli.common.Json.JSON;

import io.flotilla.cli.backup.BackupStatus;
import io.flotilla.cli.common.ClusterPlan;
import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.LocalNode;
import io.flotilla.cli.common.NodesFile;
import io.flotilla.cli.common.Tables;
import io.flotilla.node.NodeIds;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code flotilla status}: shows the nodes of a cluster, and the groups as one of the nodes reports them. */
@Command(name = "status", mixinStandardHelpOptions = true, description = "Shows the nodes and groups of a cluster.",
    footer = {"", "Exit status: 0 all nodes are running, 1 some are down, silent, stopping, stalled or full, or a replica differs or is quarantined, 2 wrong usage."})
public final class StatusCommand implements Callable<Integer> {
  private static final Endpoints.Request CLUSTER = Endpoints.Request.get("/v1/cluster");
  private static final Endpoints.Request BACKUP = Endpoints.Request.get("/v1/backup/state");
  private static final Endpoints.Request CHECKS = Endpoints.Request.get("/v1/checks");
  private static final Endpoints.Request LINKS = Endpoints.Request.get("/v1/cluster/links");
  private static final Endpoints.Request ALIVE = Endpoints.Request.get("/livez");
  private static final Duration DETAIL_LIMIT = Duration.ofSeconds(2);

  /** Only a node that {@code up} has started has a known pid and a known URL for S3. */
  private record Row(String id, boolean isRunning, Optional<Long> pid, String url, Optional<String> s3, boolean isSilent) {
    String state(HealthStatus health) {
      if (isSilent) {
        return "silent";
      }
      return isRunning ? health.stateOf(id) : "down";
    }
  }

  @Spec
  private CommandSpec spec;

  @Mixin
  private EndpointOptions endpoints;

  @Option(names = "--json", description = "print JSON")
  private boolean json;

  @Override
  public Integer call() throws IOException {
    Optional<Path> folder = endpoints.localFolder();
    if (folder.isPresent()) {
      return showLocal(new LocalCluster(folder.get()));
    }
    JsonNode cluster = describe(endpoints.open());
    return show(reportedIn(cluster), Optional.of(cluster), true);
  }

  private int showLocal(LocalCluster local) throws IOException {
    ClusterPlan plan = ClusterPlan.read(local.folder()).orElseThrow(() ->
        new CommandFailedException("there is no cluster in %s; --endpoint names any other cluster".formatted(local.folder())));
    Map<String, NodesFile.Entry> started = local.running().stream().collect(Collectors.toMap(LocalNode::id, LocalNode::entry));
    List<ClusterPlan.Node> planned = plan.nodesWithout(RemovedNodes.read(local.folder()));
    List<ClusterPlan.Node> listening = planned.stream().filter(node -> started.containsKey(node.id()) || !Ports.isFree(node.httpPort())).toList();
    Optional<String> obstacle = FolderConversion.obstacle(local.folder());
    // Another program may use the port of a node that is down, so only nodes with a known process are asked.
    Optional<JsonNode> cluster = obstacle.isPresent() ? Optional.empty()
        : ask(planned.stream().filter(node -> started.containsKey(node.id())).toList());
    Map<String, Row> rows = new TreeMap<>(ClusterPlan.BY_NUMBER);
    cluster.map(StatusCommand::reportedIn).orElse(List.of()).forEach(row -> rows.put(row.id, row));
    boolean knowsMembers = cluster.filter(found -> !found.path("groups").isEmpty()).isPresent();
    for (ClusterPlan.Node node : planned) {
      Optional<NodesFile.Entry> entry = Optional.ofNullable(started.get(node.id()));
      Row reported = rows.get(node.id());
      boolean runsByHand = reported != null && reported.isRunning && (listening.contains(node) || !reported.url.equals(node.url()));
      if (entry.isPresent() || (!runsByHand && (reported != null || !knowsMembers))) {
        boolean isDoubtful = entry.isPresent() && obstacle.isEmpty() && (reported == null || !reported.isRunning);
        rows.put(node.id(), new Row(node.id(), entry.isPresent(), entry.map(NodesFile.Entry::pid), node.url(),
            entry.map(NodesFile.Entry::s3).filter(url -> !url.isEmpty()), isDoubtful && !responds(node)));
      }
    }
    int status = show(List.copyOf(rows.values()), cluster, obstacle.isEmpty());
    obstacle.ifPresent(spec.commandLine().getErr()::println);
    return status;
  }

  /** A frozen process still has its pid. A node that has just started responds before the others have noticed it. */
  private boolean responds(ClusterPlan.Node node) throws IOException {
    return maybeAsk(endpoints.openLocal(List.of(URI.create(node.url()))), ALIVE).isPresent();
  }

  private Optional<JsonNode> ask(List<ClusterPlan.Node> nodes) {
    try {
      return Optional.of(describe(endpoints.openLocal(nodes.stream().map(node -> URI.create(node.url())).toList())));
    } catch (IOException | CommandFailedException _) {
      return Optional.empty();
    }
  }

  /** The fields {@code backup}, {@code checks} and {@code links} are missing if the node cannot say. */
  private static JsonNode describe(Endpoints nodes) throws IOException {
    ObjectNode cluster = (ObjectNode) Endpoints.ok(nodes.send(CLUSTER));
    boolean hasMeta = cluster.path("groups").valueStream()
        .anyMatch(group -> group.path("id").asString().equals("meta") && group.hasNonNull("leader"));
    if (hasMeta) {
      maybeAsk(nodes, BACKUP).ifPresent(backup -> cluster.set("backup", backup));
      maybeAsk(nodes, CHECKS).map(last -> last.get("checks")).ifPresent(checks -> cluster.set("checks", checks));
    }
    maybeAsk(nodes, LINKS).ifPresent(survey -> cluster.set("links", survey.path("pairs")));
    return cluster;
  }

  private static Optional<JsonNode> maybeAsk(Endpoints nodes, Endpoints.Request request) {
    try {
      return Optional.of(Endpoints.ok(nodes.withTimeout(DETAIL_LIMIT).send(request)));
    } catch (IOException | CommandFailedException _) {
      return Optional.empty();
    }
  }

  private static List<Row> reportedIn(JsonNode cluster) {
    return cluster.path("nodes").valueStream()
        .map(node -> new Row(node.path("id").asString(), node.path("state").asString().equals("up"), Optional.empty(),
            node.path("http").asString("-"), Optional.empty(), false))
        .sorted(Comparator.comparing(Row::id, ClusterPlan.BY_NUMBER)).toList();
  }

  private int show(List<Row> nodes, Optional<JsonNode> cluster, boolean withGroups) {
    PrintWriter out = spec.commandLine().getOut();
    HealthStatus health = HealthStatus.of(cluster);
    if (json) {
      out.println(toJson(nodes, cluster));
    } else {
      Tables table = new Tables("NODE", "STATE", "PID", "URL");
      nodes.forEach(node -> table.row(node.id, node.state(health),
          node.pid.map(Object::toString).orElse("-"), node.url));
      table.print(out);
      FileStoreStart.describe(nodes.stream().flatMap(node -> node.s3.stream()).toList()).ifPresent(out::println);
      if (withGroups) {
        printGroups(cluster);
      }
    }
    return !nodes.isEmpty() && nodes.stream().allMatch(node -> node.isRunning && !node.isSilent) && health.isGood() ? 0 : 1;
  }

  private void printGroups(Optional<JsonNode> groups) {
    PrintWriter out = spec.commandLine().getOut();
    out.println();
    groups.ifPresentOrElse(found -> Tables.groups(found).print(out), () -> out.println("No node responds, so the groups are unknown."));
    if (groups.isPresent() && !groups.get().path("groups").isEmpty()) {
      out.println();
      HealthStatus.of(groups).lines().forEach(out::println);
    }
    groups.map(found -> found.get("links")).flatMap(LinkStatus::describe).ifPresent(out::println);
    groups.map(found -> found.get("backup")).map(BackupStatus::describe).ifPresent(out::println);
  }

  private static ObjectNode toJson(List<Row> rows, Optional<JsonNode> groups) {
    ObjectNode all = JSON.createObjectNode();
    ArrayNode nodes = all.putArray("nodes");
    for (Row row : rows) {
      ObjectNode entry = nodes.addObject().put("id", row.id).put("http", row.url).put("running", row.isRunning);
      if (row.isSilent) {
        entry.put("silent", true);
      }
      if (NodeIds.isWitness(row.id)) {
        entry.put("witness", true);
      }
      JsonNode conditions = HealthStatus.of(groups).conditionsOf(row.id);
      if (!conditions.isEmpty()) {
        entry.set("conditions", conditions);
      }
      row.pid.ifPresent(pid -> entry.put("pid", pid));
      row.s3.ifPresent(url -> entry.put("s3", url));
    }
    all.set("groups", groups.map(found -> found.path("groups")).orElseGet(JSON::createArrayNode));
    groups.map(found -> found.get("backup")).ifPresent(backup -> all.set("backup", backup));
    groups.map(found -> found.get("checks")).ifPresent(checks -> all.set("checks", checks));
    groups.map(found -> found.get("links")).ifPresent(links -> all.set("links", links));
    return all;
  }
}
