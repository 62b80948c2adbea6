package io.flotilla.cli.admin;

import io.flotilla.cli.common.AdminRequests;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.cli.common.Tables;
import io.flotilla.cli.local.FolderConversion;
import io.flotilla.cli.local.LocalCluster;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Pause;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** {@code flotilla upgrade}: brings a cluster and its data to this version. */
@Command(name = "upgrade",
    description = {"Shows each node's version, the cluster's level, and the next step of an upgrade.",
      "Converts the data of a stopped cluster if it has format 1."},
    footer = {"", "To upgrade, restart one node after another with the new version. Then run 'flotilla upgrade finish'. "
        + "That needs level 7. For an older cluster, stop all nodes, copy their folders, and start them with the new version.", "",
      "In a conversion, every key keeps its value, version and revision. The old folders stay next to the new ones, as "
          + "NAME.format-1. After a crash or Ctrl-C, rerun the command."})
public final class UpgradeCommand implements Callable<Integer> {
  private static final String PATH = AdminRequests.path("cluster", "upgrade");
  private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

  @Spec
  private CommandSpec spec;

  @Mixin
  private AdminRequests cluster;

  @Parameters(paramLabel = "FOLDER", arity = "0..*", description = "data folders of all nodes to convert, instead of --data")
  private List<Path> folders = List.of();

  @Override
  public Integer call() throws IOException, InterruptedException {
    CommandLine.ParseResult given = spec.commandLine().getParseResult();
    if (!folders.isEmpty() && (given.hasMatchedOption("--data") || given.hasMatchedOption("--endpoint"))) {
      throw new ParameterException(spec.commandLine(), "FOLDER cannot be combined with --data or --endpoint");
    }
    Optional<Path> local = cluster.localFolder();
    List<Path> named = folders.isEmpty() ? local.stream().toList() : folders;
    if (!named.isEmpty() && new FolderConversion(spec.commandLine()).run(named) != FolderConversion.Result.NOTHING_TO_CONVERT) {
      return 0;
    }
    if (folders.isEmpty() && (local.isEmpty() || isRunning(local.get()))) {
      JsonNode status = Endpoints.ok(cluster.ask(Request.get(PATH)));
      cluster.print(status, describe(status));
      return 0;
    }
    for (Path folder : named) {
      FolderConversion.requireData(folder);
      spec.commandLine().getOut().println(folder + " needs no conversion.");
    }
    return 0;
  }

  @Command(name = "finish", description = {"Raises the cluster's level, once all nodes run the new version. This enables the new features.",
    "Afterwards no node can be downgraded. The command is idempotent."})
  void finish(@Mixin AdminRequests requests) throws IOException, InterruptedException {
    if (!spec.commandLine().getParseResult().matchedArgs().isEmpty()) {
      throw new ParameterException(spec.commandLine(), "options must follow 'finish'"); // Otherwise another cluster could be raised.
    }
    olderAnsweringNode(Endpoints.ok(requests.ask(Request.get(PATH)))).ifPresent(obstacle -> {
      throw new CommandFailedException(obstacle);
    });
    Request finish = Request.json("POST", PATH, Map.of());
    Endpoints.Answer answer = requests.ask(finish);
    while (answer.status() == HttpURLConnection.HTTP_ACCEPTED) {
      requests.sayProgress(answer.json().path("detail").asString());
      Pause.of(LOOK_AGAIN);
      answer = requests.ask(finish);
    }
    JsonNode finished = Endpoints.ok(answer);
    requests.print(finished, "The cluster is at level %s.".formatted(finished.path("level")));
  }

  /** Names the older nodes, if the status is from one of them. Such a node considers the upgrade finished at its own highest level. */
  private static Optional<String> olderAnsweringNode(JsonNode status) {
    List<JsonNode> answering = status.path("nodes").valueStream().filter(node -> node.hasNonNull("highestLevel")).toList();
    int highest = answering.stream().mapToInt(node -> node.path("highestLevel").asInt()).max().orElse(0);
    if (status.path("highestLevel").asInt() >= highest) {
      return Optional.empty();
    }
    return Optional.of(answering.stream().filter(node -> node.path("highestLevel").asInt() < highest)
        .map(node -> node.path("id").asString() + " runs an older version; upgrade it, or drain and remove it")
        .collect(Collectors.joining(". ")));
  }

  private static boolean isRunning(Path folder) throws IOException {
    return Files.isDirectory(folder) && !new LocalCluster(folder).running().isEmpty();
  }

  private static String describe(JsonNode status) {
    Tables nodes = new Tables("NODE", "VERSION", "HIGHEST LEVEL", "FOLDER LEVEL");
    for (JsonNode node : status.path("nodes")) {
      nodes.row(node.path("id").asString(), node.path("version").asString("no response"), node.path("highestLevel").asString("?"),
          node.path("folderLevel").asString("?"));
    }
    String next = olderAnsweringNode(status).or(() -> Optional.ofNullable(status.path("next").stringValue(null)))
        .map(step -> "Next: " + step).orElse("Nothing is left to do.");
    return "%s%n%nThe cluster is at level %s. %s".formatted(nodes.text(), status.path("level").asString("?"), next);
  }
}
