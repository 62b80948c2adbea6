package io.flotilla.cli.transfer;

import static io.flotilla.cli.common.Json.JSON;

import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.ProgressDisplay;
import io.flotilla.cli.common.Retries;
import io.flotilla.kv.KvLimits;
import io.flotilla.terminal.Terminal;
import io.flotilla.text.Printable;
import io.flotilla.text.Quantities;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Progress;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code flotilla kv export}. */
@Command(name = "export", description = "Prints keys and values as JSON Lines, which 'kv import' reads.",
    footer = {"", "Example: flotilla kv export --prefix config/ > config.jsonl",
      "", "An export is a scan, not a point-in-time snapshot. A backup is one."})
public final class ExportCommand implements Callable<Integer> {
  private static final String LINE_END = "}\n";
  /** The marks are fields, and no lines of their own, because scripts expect a key in each line. */
  private static final String EXPORT_END = ",\"last\":true" + LINE_END;

  @Spec
  private CommandSpec spec;

  @Mixin
  private EndpointOptions endpoints;

  @Option(names = "--prefix", defaultValue = "", paramLabel = "P", description = "only keys with this prefix")
  private String prefix;

  private long keys;
  private long leased;

  @Override
  public Integer call() throws IOException {
    PrintWriter err = spec.commandLine().getErr();
    Retries nodes = new Retries(endpoints.open(), Retries.USUAL_LIMIT, err);
    // Only a scan with a delimiter has both values and leases. No key contains this one.
    String scan = "/v1/kv?limit=%s&delimiter=%s&prefix=%s"
        .formatted(KvLimits.MAX_SCAN_ITEMS, UUID.randomUUID(), Endpoints.encode(prefix));
    try (ProgressDisplay progress =
        new ProgressDisplay(err, "exporting", Progress.Unit.KEYS, Progress.UNKNOWN)) {
      Optional<String> next = Optional.of(scan);
      while (next.isPresent()) {
        JsonNode page = Endpoints.ok(nodes.send(Endpoints.Request.get(next.get())));
        print(textOf(page.path("items")));
        if (!Terminal.showsOutput()) { // A bar would run into the lines.
          progress.advance(page.path("items").size());
        }
        next = Optional.ofNullable(page.path("cursor").stringValue(null))
            .map(cursor -> scan + "&cursor=" + Endpoints.encode(cursor));
      }
    }
    print(keys == 0 ? "" : EXPORT_END);
    err.println("Exported %s.".formatted(Quantities.count(keys, "key"))
        + (leased == 0 ? "" : " An import needs --skip-leased, for %s with a lease.".formatted(Quantities.count(leased, "key"))));
    return 0;
  }

  /** Leaves the last line open, because it may need the mark of the end. */
  private String textOf(JsonNode items) throws IOException {
    StringBuilder text = new StringBuilder();
    for (JsonNode item : items) {
      if (item.has("keyBytes")) {
        throw new CommandFailedException("the key '%s' is not UTF-8; delete it with the cluster client, or export other prefixes"
            .formatted(Printable.line(item.get("keyBytes").binaryValue())));
      }
      ObjectNode line =
          JSON.createObjectNode().put("key", item.required("key").asString()).put("value", item.required("value").asString());
      if (item.hasNonNull("lease")) {
        line.set("lease", item.get("lease"));
        leased++;
      }
      if (keys == 0) {
        line.put("first", true);
      }
      text.append(keys++ == 0 ? "" : LINE_END).append(line).setLength(text.length() - 1);
    }
    return text.toString();
  }

  private void print(String text) {
    spec.commandLine().getOut().print(text);
    spec.commandLine().getOut().flush();
  }
}
