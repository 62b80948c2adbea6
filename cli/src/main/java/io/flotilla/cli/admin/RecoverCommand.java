package io.flotilla.cli.admin;

import io.flotilla.cli.common.AdminRequests;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.node.NodeIds;
import io.flotilla.terminal.Terminal;
import io.flotilla.work.CommandFailedException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code flotilla recover}: lets the surviving half of a cluster go on alone. */
@Command(name = "recover",
    description = {"Recovers the groups that have lost half of their voters, with every acknowledged write.",
      "The listed nodes must be down, and all others must be reachable."},
    footer = {"", RecoverCommand.DANGER, "",
      "After a crash or Ctrl-C, rerun the command. The exit status is 1 if a group has lost more than half. See docs/availability.md."})
public final class RecoverCommand implements Callable<Integer> {
  static final String DANGER = "Never run this on both halves of a cluster: that makes two clusters, which cannot be merged.";
  private static final Duration PROGRESS_EVERY = Duration.ofSeconds(5);

  @Spec
  private CommandSpec spec;

  @Mixin
  private AdminRequests cluster;

  @Option(names = "--lost", required = true, split = ",", paramLabel = "NODE", description = "all nodes that are gone")
  private List<String> lost;

  @Option(names = "--yes", description = "do not ask for confirmation")
  private boolean isConfirmed;

  @Override
  public Integer call() throws IOException {
    checkNames();
    if (!isConfirmed) {
      confirm();
    }
    JsonNode result = recoverWithProgress();
    List<String> recovered = groups(result, "recovered");
    List<String> unrecoverable = groups(result, "unrecoverable");
    String none = unrecoverable.isEmpty() ? "Every group has a majority without %s.".formatted(listed(lost)) : "No group was recovered.";
    cluster.print(result, recovered.isEmpty() ? none : "Recovered: %s.".formatted(listed(recovered)));
    if (!unrecoverable.isEmpty()) {
      throw new CommandFailedException(advice(unrecoverable));
    }
    return 0;
  }

  /** The node checks this too, but only after the operator has confirmed. */
  private void checkNames() {
    if (lost.isEmpty()) {
      throw usage("--lost: must name at least one node");
    }
    for (String node : lost) {
      if (!NodeIds.isValid(node)) {
        throw usage("--lost '%s': must be %s".formatted(node, NodeIds.RULE));
      }
      if (Collections.frequency(lost, node) > 1) {
        throw usage("--lost '%s': must be named only once".formatted(node));
      }
    }
  }

  private void confirm() throws IOException {
    if (!Terminal.isThere()) {
      throw usage("There is no terminal to ask for confirmation; add --yes. " + DANGER);
    }
    cluster.sayProgress("The cluster will continue without %s.%n%s%nType yes to continue:".formatted(listed(lost), DANGER));
    String answer = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
    if (answer == null || !answer.strip().equalsIgnoreCase("yes")) {
      throw new CommandFailedException("Cancelled. Nothing was changed.");
    }
  }

  private JsonNode recoverWithProgress() throws IOException {
    long startNanos = System.nanoTime();
    try (ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor()) {
      Runtime.getRuntime().addShutdownHook(new Thread(() -> {
        if (!timer.isShutdown()) {
          cluster.sayProgress("Interrupted. The node may continue for up to a minute. Rerun the command to finish the recovery.");
        }
      }, "on-interrupt"));
      cluster.sayProgress("recovering without " + listed(lost));
      var _ = timer.scheduleWithFixedDelay(
          () -> cluster.sayProgress("recovering for %s s".formatted(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos))),
          PROGRESS_EVERY.toSeconds(), PROGRESS_EVERY.toSeconds(), TimeUnit.SECONDS);
      return recover();
    }
  }

  /** Repeats the request until it is done. Each answer lists only its own groups, so the result unites them. */
  private JsonNode recover() throws IOException {
    Request request = Request.json("POST", AdminRequests.path("cluster", "recover"), Map.of("lost", lost));
    Set<String> recovered = new TreeSet<>();
    Endpoints.Answer answer = cluster.ask(request);
    while (answer.status() == HttpURLConnection.HTTP_ACCEPTED) {
      recovered.addAll(groups(answer.json(), "recovering"));
      cluster.sayProgress(answer.json().path("detail").asString());
      answer = cluster.ask(request);
    }
    ObjectNode result = (ObjectNode) Endpoints.ok(answer);
    recovered.addAll(groups(result, "recovered"));
    groups(result, "unrecoverable").forEach(recovered::remove);
    recovered.forEach(result.putArray("recovered")::add);
    return result;
  }

  private static String advice(List<String> unrecoverable) {
    String reason = unrecoverable.contains("meta") ? "Too few replicas of meta are left, and no group can be recovered without it"
        : "Too few replicas are left to be sure of every acknowledged write";
    return "Unrecoverable: %s. %s.%nBring a lost node back, or rescue the remaining data with 'flotilla backup salvage'."
        .formatted(listed(unrecoverable), reason);
  }

  private static List<String> groups(JsonNode answer, String field) {
    return answer.path(field).valueStream().map(JsonNode::asString).toList();
  }

  private static String listed(List<String> ids) {
    return String.join(", ", ids);
  }

  private ParameterException usage(String message) {
    return new ParameterException(spec.commandLine(), message);
  }
}
