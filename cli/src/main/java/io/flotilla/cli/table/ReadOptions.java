package io.flotilla.cli.table;

import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.store.KvCommand;
import io.flotilla.text.Printable;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** The options of {@code get} and {@code scan}: which cells they read, and how they print them. */
final class ReadOptions {
  @Mixin
  private EndpointOptions endpoints;

  @Option(names = "--columns", split = ",", paramLabel = "COLUMN",
      description = "only these columns, such as page:html,links:*")
  private List<String> columns;

  @Option(names = "--versions", paramLabel = "N", description = "maximum number of versions of each column (default: 1)")
  private Integer versions;

  @Option(names = "--from", paramLabel = "MICROS", converter = KvCommand.Count.class,
      description = "only versions from this timestamp on")
  private Long from;

  @Option(names = "--to", paramLabel = "MICROS", converter = KvCommand.Count.class,
      description = "only versions before this timestamp")
  private Long to;

  @Option(names = "--where", paramLabel = "COLUMN=TEXT", converter = ColumnValue.Converter.class,
      description = "only rows in which this column has this newest value")
  private ColumnValue where;

  @Option(names = "--consistency", defaultValue = "LINEARIZABLE",
      description = "${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE})")
  private KvCommand.Consistency consistency;

  @Option(names = "--json", description = "print each row as a line of JSON, with values in base64")
  private boolean json;

  Endpoints open() throws IOException {
    return endpoints.open();
  }

  /** The request for one page. Parameters of {@code more} that are null are left out. */
  Endpoints.Request request(String path, Map<String, Object> more) {
    Map<String, Object> all = new LinkedHashMap<>(more);
    all.put("columns", columns == null ? null : String.join(",", columns));
    all.put("versions", versions);
    all.put("from", from);
    all.put("to", to);
    all.put("where", where == null ? null : where.column());
    all.put("equals", where == null ? null : where.value());
    all.put("consistency", consistency.name().toLowerCase(Locale.ROOT));
    return Endpoints.Request.get(all.entrySet().stream().filter(parameter -> parameter.getValue() != null)
        .map(parameter -> parameter.getKey() + "=" + Endpoints.encode(parameter.getValue().toString()))
        .collect(Collectors.joining("&", path + "?", "")));
  }

  /** Prints a row, or the part of it that a page has. Each line of text begins with {@code start}. */
  void print(JsonNode row, String start, PrintWriter out) {
    if (json) {
      out.println(row);
      return;
    }
    for (JsonNode cell : row.path("cells")) {
      out.println(start + String.join("\t", Printable.name(cell.path("column").asString()), cell.path("timestamp").asString(),
          Printable.line(cell.path("value").binaryValue())));
    }
  }
}
