package io.flotilla.cli.admin;

import io.flotilla.cli.common.AdminRequests;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Tables;
import io.flotilla.cluster.top.TopProtocol;
import io.flotilla.traffic.ClientPort;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** {@code flotilla top}: the busiest clients and key prefixes. */
@Command(name = "top",
    description = {"Shows the busiest clients and key prefixes of the last minute.",
      "The last table has the users that were throttled, if any.",
      "It adds up all nodes, and needs the admin permission."},
    footer = {"", "A share is of the port's total. Bytes include requests and responses. A key counts for its first "
        + "segment, and for its first two. With over 100 clients or prefixes, counts can be too low.", "",
      "Exit status: 0 success, even if some nodes are not counted, 1 failed, 2 wrong usage."})
public final class TopCommand implements Callable<Integer> {
  private enum Measure {
    REQUESTS, BYTES;

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  @Spec
  private CommandSpec spec;

  @Mixin
  private AdminRequests cluster;

  @Option(names = "--by", defaultValue = "requests", paramLabel = "MEASURE",
      description = "order by requests or bytes (default: ${DEFAULT-VALUE})")
  private Measure by;

  @Option(names = "--port", paramLabel = "NAME", description = "show only rest, etcd, zookeeper or s3 (default: all)")
  private Optional<ClientPort> port = Optional.empty();

  @Option(names = "--limit", defaultValue = "5", paramLabel = "N",
      description = "rows in each table, at most " + TopProtocol.MAX_ROWS + " (default: ${DEFAULT-VALUE})")
  private int limit;

  @Override
  public Integer call() throws IOException {
    if (limit < 1 || limit > TopProtocol.MAX_ROWS) {
      throw new ParameterException(spec.commandLine(),
          "--limit = %d: must be from 1 to %d".formatted(limit, TopProtocol.MAX_ROWS));
    }
    String query = "?by=" + by.label() + "&limit=" + limit + port.map(only -> "&port=" + only.label()).orElse("");
    JsonNode top = cluster.send(Endpoints.Request.get(AdminRequests.path("top") + query));
    cluster.print(top, textOf(top));
    return 0;
  }

  /** The missing nodes come last, where they do not scroll away. */
  private String textOf(JsonNode top) {
    return Stream.of(totals(top), table(top, "users", "USER"), table(top, "addresses", "ADDRESS"),
            table(top, "connections", "CONNECTION"), table(top, "prefixes", "KEY PREFIX"), throttled(top.path("throttled")),
            missing(top.path("silentNodes"), "Not counted (no response)"),
            missing(top.path("unaskedNodes"), "Not counted below level 7, so ask each with --endpoint"))
        .filter(part -> !part.isEmpty()).collect(Collectors.joining(System.lineSeparator().repeat(2)));
  }

  private String totals(JsonNode top) {
    String nodes = String.join(", ", top.path("nodes").findValuesAsString("id"));
    if (nodes.isEmpty()) {
      return "";
    }
    if (top.path("ports").isEmpty()) {
      return "No %srequests in the last minute on %s.".formatted(port.map(only -> only.label() + " ").orElse(""), nodes);
    }
    Tables table = new Tables("PORT", "REQUESTS", "BYTES");
    top.path("ports").forEach(total -> table.row(total.path("port").asString(), requests(total), Tables.size(total.path("bytes"))));
    return "The last minute on %s, by %s:%n%n%s".formatted(nodes, by.label(), table.text());
  }

  /** The name is last, so that a long one does not displace the numbers. */
  private String table(JsonNode top, String field, String heading) {
    Tables table = new Tables("PORT", "REQUESTS", "BYTES", "SHARE", heading);
    for (JsonNode row : top.path(field)) {
      String name = row.path("name").asString();
      table.row(row.path("port").asString(), requests(row), Tables.size(row.path("bytes")), share(row, top.path("ports")),
          name.isEmpty() ? "(anonymous)" : name);
    }
    return top.path(field).isEmpty() ? "" : table.text();
  }

  private static String throttled(JsonNode rows) {
    Tables table = new Tables("PORT", "WAITED", "MEAN WAIT", "REFUSED", "THROTTLED USER");
    for (JsonNode row : rows) {
      long meanMillis = row.path("waitedMillis").asLong() / Math.max(1, row.path("requests").asLong());
      table.row(row.path("port").asString(), requests(row), meanMillis + " ms", row.path("refused").asString(), row.path("name").asString());
    }
    return rows.isEmpty() ? "" : table.text();
  }

  private static String requests(JsonNode row) {
    return String.format(Locale.ROOT, "%,d", row.path("requests").asLong());
  }

  private String share(JsonNode row, JsonNode totals) {
    long total = totals.valueStream().filter(each -> each.path("port").equals(row.path("port")))
        .mapToLong(each -> each.path(by.label()).asLong()).sum();
    return Math.round(100.0 * row.path(by.label()).asLong() / Math.max(1, total)) + "%";
  }

  private static String missing(JsonNode nodes, String reason) {
    return nodes.isEmpty() ? "" : "%s: %s.".formatted(reason, Tables.list(nodes));
  }
}
