package io.flotilla.cli.common;

import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.Stack;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** Sends an operator's requests, and prints the answers. Commands use it as a mixin, which gives them the options that select a cluster. */
public final class AdminRequests {
  /** A node answers within a minute, even if the change takes longer. */
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(70);
  private static final int ACCEPTED = 202;

  /** Lets a command without a subcommand run the one that only shows the state. */
  public static final class ShowByDefault implements CommandLine.IParameterPreprocessor {
    private static final Set<String> OWN_OPTIONS = Set.of("--help", "--version");

    @Override
    public boolean preprocess(Stack<String> args, CommandSpec command, CommandLine.Model.ArgSpec option, Map<String, Object> info) {
      if (args.isEmpty() || (args.peek().startsWith("--") && !OWN_OPTIONS.contains(args.peek()))) {
        args.push(command.subcommands().containsKey("list") ? "list" : "status");
      }
      return false;
    }
  }

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Mixin
  private EndpointOptions endpoints;

  @Option(names = "--json", description = "print JSON")
  private boolean json;

  /** A path of the REST API, with these segments. */
  public static String path(String... segments) {
    return Arrays.stream(segments).map(Endpoints::encode).collect(Collectors.joining("/", "/v1/", ""));
  }

  public JsonNode send(Request request) throws IOException {
    return Endpoints.ok(endpoints.open().send(request));
  }

  /** The folder of the local cluster. Empty if the operator has named endpoints. */
  public Optional<Path> localFolder() {
    return endpoints.localFolder();
  }

  /** Sends a request that a node answers soon, and whose refusal may be no failure. */
  public Endpoints.Answer askBriefly(Request request) throws IOException {
    return endpoints.open().send(request);
  }

  /** The same for a request that may take a node up to a minute. */
  public Endpoints.Answer ask(Request request) throws IOException {
    return endpoints.open(ANSWER_LIMIT).send(request);
  }

  /** Requests a change, and waits for the node's answer. The change may still be in progress then. */
  public JsonNode begin(Request change) throws IOException {
    return Endpoints.ok(endpoints.open(ANSWER_LIMIT).send(change));
  }

  /** Like {@link #begin}, for a change of a node, a group or a shard. A late copy of it undoes no later change. */
  public JsonNode beginOnce(Request change) throws IOException {
    return Endpoints.ok(ofRegistry().send(change));
  }

  /** Like {@link #beginOnce}, but repeats the request for as long as the change is in progress. */
  public JsonNode complete(Request change) throws IOException {
    return complete(ofRegistry(), change);
  }

  /** The same for a change that has already read the registry. */
  public JsonNode complete(DatedChange dated, Request change) throws IOException {
    Endpoints.Answer answer = dated.send(change);
    while (answer.status() == ACCEPTED) {
      sayProgress(answer.json().path("detail").asString());
      answer = dated.repeat(change);
    }
    return Endpoints.ok(answer);
  }

  /** Completes a request at one endpoint after another, and prints each answer. Stops at the first failure. */
  public void completeAtEach(Request request, Function<JsonNode, String> textOf) throws IOException {
    for (Endpoints node : endpoints.open(ANSWER_LIMIT).each()) {
      Endpoints.Answer answer = node.send(request);
      while (answer.status() == ACCEPTED) {
        sayProgress(answer.json().path("detail").asString());
        answer = node.send(request);
      }
      JsonNode result = Endpoints.ok(answer);
      print(result, textOf.apply(result));
    }
  }

  /** Sends a request to each endpoint, and prints each answer. If a node fails, the others still get the request. */
  public void sendToEach(Request request, Function<JsonNode, String> textOf) throws IOException {
    Set<String> failures = new LinkedHashSet<>();
    for (Endpoints node : endpoints.open().each()) {
      try {
        JsonNode result = Endpoints.ok(node.send(request));
        print(result, textOf.apply(result));
      } catch (IOException | CommandFailedException failure) {
        failures.add(failure.getMessage());
      }
    }
    if (!failures.isEmpty()) {
      throw new CommandFailedException(String.join("; ", failures));
    }
  }

  /** The answer of each endpoint, in their order. */
  public Map<URI, Endpoints.Answer> askEach(Request request) throws IOException {
    Map<URI, Endpoints.Answer> answers = new LinkedHashMap<>();
    for (Endpoints node : endpoints.open().each()) {
      answers.put(node.firstNode(), node.send(request));
    }
    return answers;
  }

  /** Reads the registry, for a change of a node, a group or a shard. */
  public DatedChange ofRegistry() throws IOException {
    return new DatedChange(endpoints.open(ANSWER_LIMIT), path("registry"));
  }

  /** Reads the names, for a change of them. */
  public DatedChange ofNames() throws IOException {
    return new DatedChange(endpoints.open(), path("access"));
  }

  /** Reads the quotas, for a change of them. */
  public DatedChange ofQuotas() throws IOException {
    return new DatedChange(endpoints.open(), path("quotas"));
  }

  /** Otherwise an operator could take a new token for protection. */
  public void warnIfOpen() throws IOException {
    List<URI> open = endpoints.open().withoutAccessControl();
    if (!open.isEmpty()) {
      sayProgress("Access control is still off at %s: anybody can read and write there. Restart the nodes with flotilla.access = on."
          .formatted(open.stream().map(URI::toString).collect(Collectors.joining(", "))));
    }
  }

  public void sayProgress(String line) {
    spec.commandLine().getErr().println(line);
    spec.commandLine().getErr().flush();
  }

  public void printIfJson(JsonNode answer) {
    if (json) {
      print(answer, "");
    }
  }

  /** Prints the answer itself if the operator wants JSON, and otherwise the text. An answer with a {@code detail} has nothing else to show. */
  public void print(JsonNode answer, String text) {
    spec.commandLine().getOut().println(json ? answer.toString() : answer.path("detail").asString(text));
    spec.commandLine().getOut().flush();
  }
}
