package io.flotilla.cli.table;

import static java.net.HttpURLConnection.HTTP_ACCEPTED;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;

import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Answer;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.cli.common.Tables;
import io.flotilla.text.Printable;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** {@code flotilla tables}: lists, creates, sweeps and drops tables. */
@Command(name = "tables", mixinStandardHelpOptions = true, description = "Lists, creates and drops tables.",
    footer = {"", "'flotilla table' reads and writes their rows."})
public final class TablesCommand implements Callable<Integer> {
  /** A node answers a drop or a sweep after at most 50 seconds. */
  private static final Duration LONG_ANSWER = Duration.ofSeconds(60);

  @Spec
  private CommandSpec spec;

  @Mixin
  private EndpointOptions endpoints;

  @Option(names = "--json", description = "print JSON")
  private boolean json;

  @Override
  public Integer call() throws IOException {
    JsonNode listed = Endpoints.ok(endpoints.open().send(Request.get("/v1/tables")));
    if (json) {
      out().println(listed);
      return 0;
    }
    Tables list = new Tables("TABLE", "STATE", "FAMILIES");
    for (JsonNode table : listed.path("tables")) {
      list.row(table.path("name").asString(), table.path("state").asString(), table.path("families").propertyStream()
          .map(family -> new FamilyOption(family.getKey(), family.getValue()).text()).collect(Collectors.joining(" ")));
    }
    list.print(out());
    return 0;
  }

  @Command(name = "create", mixinStandardHelpOptions = true,
      description = "Creates a table, or adds families to it and changes their rules.",
      footer = {"", "Families and rules that you do not name stay as they are.",
        "Example: create web --family page:versions=3 --family stats:max-age=30d"})
  int create(@Mixin EndpointOptions endpoints, @Parameters(paramLabel = "TABLE") String table,
      @Option(names = "--family", required = true, paramLabel = "NAME[:RULES]", converter = FamilyOption.Converter.class,
          description = "a column family; may be repeated. RULES: versions=N (1 for a new family), max-age=TIME or "
              + "max-age=none, or both with a comma")
          List<FamilyOption> families) throws IOException {
    Set<String> names = new HashSet<>();
    for (FamilyOption family : families) {
      if (!names.add(family.name())) {
        throw new ParameterException(spec.subcommands().get("create"),
            "--family '%s': must be given only once".formatted(Printable.line(family.name())));
      }
    }
    new TableChange(table, families).apply(endpoints.open()).forEach(out()::println);
    return 0;
  }

  @Command(name = "drop", mixinStandardHelpOptions = true, description = "Deletes a table with all its rows.",
      footer = {"", "If it fails, the table may stay in the state 'dropping'. Then rerun it."})
  int drop(@Mixin EndpointOptions endpoints, @Parameters(paramLabel = "TABLE") String table) throws IOException {
    Endpoints nodes = endpoints.open(LONG_ANSWER);
    JsonNode definition = Endpoints.ok(nodes.send(Request.get(pathOf(table))));
    // Otherwise a copy at a stalled node could drop a later table with this name.
    Map<String, String> headers = Map.of("Flotilla-Incarnation", definition.path("incarnation").asString());
    Answer answer = complete(nodes, new Request("DELETE", pathOf(table), headers, new byte[0]));
    if (answer.status() != HTTP_NOT_FOUND) {
      Endpoints.ok(answer);
    }
    out().println("dropped " + table);
    return 0;
  }

  @Command(name = "sweep", mixinStandardHelpOptions = true,
      description = "Deletes the versions that the rules of the families no longer keep.")
  int sweep(@Mixin EndpointOptions endpoints, @Parameters(paramLabel = "TABLE") String table) throws IOException {
    Endpoints.ok(complete(endpoints.open(LONG_ANSWER), Request.of("POST", pathOf(table) + "/sweep")));
    out().println("swept " + table);
    return 0;
  }

  /** Repeats the request for as long as the node is still at work. */
  private Answer complete(Endpoints nodes, Request request) throws IOException {
    Answer answer = nodes.send(request);
    while (answer.status() == HTTP_ACCEPTED) {
      spec.commandLine().getErr().println("still in progress; Ctrl-C does not stop the node's work");
      answer = nodes.send(request);
    }
    return answer;
  }

  static String pathOf(String table) {
    return "/v1/tables/" + Endpoints.encode(table);
  }

  private PrintWriter out() {
    return spec.commandLine().getOut();
  }
}
