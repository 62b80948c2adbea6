package io.flotilla.cli.admin;

import io.flotilla.cli.common.AdminRequests;
import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.cli.common.ProgressDisplay;
import io.flotilla.cli.common.Retries;
import io.flotilla.work.Progress;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** {@code flotilla check}: runs the consistency check of one group after the other. */
@Command(name = "check",
    description = {"Compares the replicas of each group, while clients continue.",
      "A replica that differs from a majority is quarantined: it stops, and keeps its data. 'flotilla nodes repair' replaces it."},
    footer = {"", "After Ctrl-C, the current group's check continues, and 'flotilla status' reports a difference. "
        + "For the chunks of the file store, use 'flotilla files check'.", "",
      "Exit status: 0 all replicas are equal, 1 some differ or could not be compared, 2 wrong usage."})
public final class CheckReplicasCommand implements Callable<Integer> {
  /** A node waits for up to half a minute for a replica that makes no progress. */
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(50);

  @Spec
  private CommandSpec spec;

  @Mixin
  private EndpointOptions endpoints;

  @Option(names = "--json", description = "print a line of JSON for each group")
  private boolean json;

  @Parameters(paramLabel = "GROUP", arity = "0..1", description = "the group to check (default: all, one after the other)")
  private Optional<String> group = Optional.empty();

  @Override
  public Integer call() throws IOException {
    Endpoints nodes = endpoints.open(ANSWER_LIMIT);
    Retries retries = new Retries(nodes, Retries.USUAL_LIMIT, spec.commandLine().getErr());
    boolean areAllEqual = true;
    for (String groupId : group.isPresent() ? List.of(group.get()) : allGroups(retries)) {
      JsonNode verdict = verdictIn(check(retries, groupId));
      print(verdict);
      areAllEqual &= verdict.path("outcome").asString().equals("equal");
    }
    return areAllEqual ? 0 : 1;
  }

  /** Asks the registry, because a node's own list can lack groups. */
  private static List<String> allGroups(Retries retries) throws IOException {
    JsonNode registry = Endpoints.ok(retries.send(Request.get(AdminRequests.path("registry"))));
    return registry.required("groups").valueStream().map(JsonNode::asString).toList();
  }

  /** It needs no pause, because the node holds each request until there is news. The progress is that of the slowest replica. */
  private Endpoints.Answer check(Retries retries, String groupId) throws IOException {
    String path = AdminRequests.path("groups", groupId, "check");
    Endpoints.Answer answer = retries.send(Request.of("POST", path));
    try (Progress progress = new ProgressDisplay(spec.commandLine().getErr(), "checking " + groupId, Progress.Unit.BYTES, Progress.UNKNOWN)) {
      long shownBytes = 0;
      while (answer.status() == HttpURLConnection.HTTP_ACCEPTED) {
        JsonNode running = answer.json();
        long hashedBytes = running.path("hashedBytes").valueStream().mapToLong(JsonNode::asLong).min().orElse(0);
        progress.advance(hashedBytes - shownBytes);
        shownBytes = hashedBytes;
        answer = retries.send(Request.get(path + "?index=" + running.path("index").asLong()));
      }
    }
    return answer;
  }

  /** The problem of a failed check contains a verdict. Any other problem ends the command. */
  private static JsonNode verdictIn(Endpoints.Answer answer) throws IOException {
    Optional<JsonNode> failed = Endpoints.Problem.read(answer.body()).map(problem -> problem.get("check"));
    return failed.isPresent() ? failed.get() : Endpoints.ok(answer);
  }

  private void print(JsonNode verdict) {
    String prefix = verdict.path("outcome").asString().equals("failed") ? "the check has failed: " : "";
    PrintWriter out = spec.commandLine().getOut();
    out.println(json ? verdict.toString() : "%s: %s%s.".formatted(verdict.path("group").asString(), prefix, verdict.path("text").asString()));
    out.flush();
  }
}
