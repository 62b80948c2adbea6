package io.flotilla.cli.store;

import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.text.RawText;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/** {@code flotilla watch}: prints events. It uses long polls, so that each request can go to another node. */
@Command(name = "watch", mixinStandardHelpOptions = true, description = "Prints each change of keys or of a lock, one line for each revision.",
    footer = {"", "It runs until Ctrl-C, and continues at another node if one fails."})
public final class WatchCommand implements Callable<Integer> {
  private static final Duration WAIT = Duration.ofSeconds(5);

  /** What to watch. */
  static final class Subject {
    @Parameters(paramLabel = "KEY", converter = KvCommand.KeyText.class, description = "one key")
    private String key;
    @Option(names = "--prefix", paramLabel = "P", description = "the keys with this prefix; '' for all")
    private String prefix;
    @Option(names = "--lock", paramLabel = "NAME", converter = KvCommand.KeyText.class, description = "the holders of this lock")
    private String lock;

    private String parameter() {
      return key != null ? "key=" + Endpoints.encode(key) : lock != null ? "lock=" + Endpoints.encode(lock) : "prefix=" + Endpoints.encode(prefix);
    }
  }

  @Spec
  private CommandSpec spec;
  @Mixin
  private EndpointOptions options;
  @ArgGroup(multiplicity = "1")
  private Subject subject;
  @Option(names = "--after", paramLabel = "ID", description = "continue after this id from --json (default: from now on)")
  private String after;
  @Option(names = "--json", description = "print JSON, with the id of each event")
  private boolean json;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Endpoints endpoints = options.open(WAIT.multipliedBy(2));
    PrintWriter out = spec.commandLine().getOut();
    String path = "/v1/watch?" + subject.parameter();
    String next = after != null ? after : Endpoints.ok(endpoints.send(Request.get(path + "&wait=0s"))).path("next").asString();
    while (true) {
      Request poll = Request.get("%s&wait=%ds&after=%s".formatted(path, WAIT.toSeconds(), Endpoints.encode(next)));
      JsonNode page = Endpoints.ok(endpoints.untilAnswered(poll, spec.commandLine().getErr()));
      for (JsonNode event : page.path("events")) {
        out.println(json ? event : lineOf(event));
      }
      next = page.path("next").asString();
    }
  }

  /** Quotes keys and values as JSON does, so that a line break in them cannot begin a new line. */
  private static String lineOf(JsonNode event) {
    StringJoiner line = new StringJoiner("; ", event.path("revision") + " ", "");
    for (JsonNode change : event.path("changes")) {
      line.add(change.path("op").asString() + " " + (change.has("key") ? change.path("key") : change.path("lock") + " token " + change.path("token"))
          + (change.has("value") ? " = " + StringNode.valueOf(RawText.of(change.path("value").binaryValue()))
              : " (" + change.path("reason").asString() + ")"));
    }
    return line.toString();
  }
}
