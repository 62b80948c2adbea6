package io.flotilla.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.ProgressDisplay;
import io.flotilla.cli.common.Retries;
import io.flotilla.kv.row.TableLimits;
import io.flotilla.os.TemporaryFolder;
import io.flotilla.terminal.Terminal;
import io.flotilla.text.Quantities;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Progress;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** The options and the work of {@code flotilla table TABLE export}. */
public final class TableExport {
  private static final int PAGE_ROWS = 1_000;

  private interface RowAction {
    void run(JsonNode part) throws IOException;
  }

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Mixin
  private EndpointOptions endpoints;

  @Option(names = "--format", defaultValue = "csv", paramLabel = "FORMAT",
      description = "csv, with the newest values as text; or jsonl, with all versions and any bytes (default: ${DEFAULT-VALUE})")
  private TableFormat format;

  @Option(names = "--prefix", defaultValue = "", paramLabel = "P", description = "only rows with this prefix")
  private String prefix;

  @Option(names = "--columns", split = ",", paramLabel = "COLUMN",
      description = "only these columns, such as page:html,links:*")
  private List<String> columns = List.of();

  @Option(names = "--bom", description = "begin the CSV with a byte order mark, which Excel needs to recognise UTF-8")
  private boolean hasMark;

  /** Returns the exit status. */
  public int run(String table) throws IOException {
    if (hasMark && format != TableFormat.CSV) {
      throw new ParameterException(spec.commandLine(), "--bom is only for CSV.");
    }
    // A terminal gets escapes. A file must get the very characters.
    PrintWriter out = Terminal.showsOutput() ? spec.commandLine().getOut() : new PrintWriter(System.out, false, UTF_8);
    String note = "";
    long rows;
    if (format == TableFormat.JSONL) {
      rows = scan(table, TableLimits.MAX_VERSIONS, part -> out.print(part + "\n"));
    } else {
      try (Spool spool = new Spool(TemporaryFolder.usual())) {
        CsvTable csv = new CsvTable(spool);
        rows = scan(table, 1, csv::add);
        out.print(hasMark ? "\ufeff" : "");
        csv.writeTo(out);
        note = csv.emptyValues() == 0
            ? ""
            : " An import will skip %s.".formatted(Quantities.count(csv.emptyValues(), "empty value"));
      }
    }
    if (out.checkError()) {
      throw new CommandFailedException("cannot write to standard output, so the export is incomplete");
    }
    spec.commandLine().getErr().println("Exported %s.%s".formatted(Quantities.count(rows, "row"), note));
    return 0;
  }

  /** Returns the number of rows. */
  private long scan(String table, int versions, RowAction action) throws IOException {
    PrintWriter err = spec.commandLine().getErr();
    Retries nodes = new Retries(endpoints.open(), Retries.USUAL_LIMIT, err);
    String scan = "/v1/tables/%s/rows?limit=%s&versions=%s".formatted(Endpoints.encode(table), PAGE_ROWS, versions)
        + (prefix.isEmpty() ? "" : "&prefix=" + Endpoints.encode(prefix))
        + (columns.isEmpty() ? "" : "&columns=" + Endpoints.encode(String.join(",", columns)));
    long rows = 0;
    String previous = "";
    try (ProgressDisplay progress =
        new ProgressDisplay(err, "exporting", Progress.Unit.ROWS, Progress.UNKNOWN)) {
      for (Optional<String> next = Optional.of(scan); next.isPresent(); ) {
        JsonNode page = Endpoints.ok(nodes.send(Endpoints.Request.get(next.get())));
        for (JsonNode part : page.path("rows")) {
          action.run(part);
          rows += part.path("row").asString().equals(previous) ? 0 : 1;
          previous = part.path("row").asString();
        }
        progress.advance(Terminal.showsOutput() ? 0 : page.path("rows").size());
        next = Optional.ofNullable(page.path("cursor").stringValue(null))
            .map(cursor -> scan + "&cursor=" + Endpoints.encode(cursor));
      }
    }
    return rows;
  }
}
