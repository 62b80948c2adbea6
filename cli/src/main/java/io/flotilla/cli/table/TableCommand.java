package io.flotilla.cli.table;

import static io.flotilla.cli.common.Json.JSON;

import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.cli.common.InputFile;
import io.flotilla.cli.store.KvCommand;
import io.flotilla.cli.transfer.TableExport;
import io.flotilla.cli.transfer.TableImport;
import io.flotilla.text.Printable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Stack;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code flotilla table}: reads and writes the rows of one table. Each write is one mutation with a session. */
@Command(name = "table", mixinStandardHelpOptions = true, description = "Reads and writes the rows of a table.",
    customSynopsis = "flotilla table [-hV] TABLE COMMAND", preprocessor = TableCommand.NameLikeCommand.class,
    footer = {"", "Example: flotilla table web set com.example page:html='<b>'",
      "Put '--' before a row that begins with a hyphen.",
      "Exit status: 0 success, 1 failed or row not found, 2 wrong usage."})
public final class TableCommand {
  private static final String STANDARD_INPUT = "-";
  private static final int PAGE_ROWS = 1_000;

  /** Takes the name of a table such as {@code scan}. Otherwise picocli would read it as the subcommand. */
  static final class NameLikeCommand implements IParameterPreprocessor {
    @Override
    public boolean preprocess(Stack<String> arguments, CommandSpec command, ArgSpec none, Map<String, Object> info) {
      int size = arguments.size();
      if (size >= 2 && command.subcommands().keySet().containsAll(arguments.subList(size - 2, size))) {
        command.positionalParameters().getFirst().setValue(arguments.pop());
      }
      return false;
    }
  }

  @Spec
  private CommandSpec spec;

  @Parameters(paramLabel = "TABLE", arity = "0..1", description = "the table; 'flotilla tables' lists them")
  private String table;

  @Command(name = "set", mixinStandardHelpOptions = true,
      description = "Sets columns of a row atomically, and prints their timestamps.",
      footer = {"", "Use '-' as one value to read it from standard input."})
  int set(@Mixin EndpointOptions endpoints, @Parameters(index = "0", paramLabel = "ROW") String row,
      @Parameters(index = "1..*", arity = "1..*", paramLabel = "COLUMN=VALUE", converter = ColumnValue.Converter.class,
          description = "such as page:title=Home") List<ColumnValue> cells,
      @Option(names = "--timestamp", paramLabel = "MICROS", converter = KvCommand.Count.class,
          description = "Unix time in microseconds; replaces a version with this timestamp (default: now)") Long timestamp)
      throws IOException {
    if (cells.stream().filter(cell -> cell.value().equals(STANDARD_INPUT)).count() > 1) {
      throw usage("only one value can be '-' for standard input");
    }
    List<ObjectNode> operations = new ArrayList<>();
    for (ColumnValue cell : cells) {
      byte[] value = cell.value().equals(STANDARD_INPUT) ? InputFile.standardInput() : cell.value().getBytes(StandardCharsets.UTF_8);
      ObjectNode set = operation("set").put("column", cell.column()).put("value", value);
      operations.add(timestamp == null ? set : set.put("timestamp", timestamp));
    }
    apply(endpoints, row, operations).forEach(result -> out().println("timestamp " + result.path("timestamp")));
    return 0;
  }

  @Command(name = "increment", mixinStandardHelpOptions = true,
      description = "Adds to the number in a column, and prints the sum.", footer = {"", "An absent column counts as 0."})
  int increment(@Mixin EndpointOptions endpoints, @Parameters(paramLabel = "ROW") String row,
      @Parameters(paramLabel = "COLUMN") String column,
      @Parameters(paramLabel = "AMOUNT", arity = "0..1", defaultValue = "1", converter = KvCommand.Amount.class,
          description = "a whole number; a negative one subtracts (default: ${DEFAULT-VALUE})") long by) throws IOException {
    ObjectNode increment = operation("increment").put("column", column).put("by", by);
    out().println(apply(endpoints, row, List.of(increment)).path(0).path("number"));
    return 0;
  }

  @Command(name = "delete", mixinStandardHelpOptions = true,
      description = "Deletes a row, or one of its families or columns, with all versions.")
  int delete(@Mixin EndpointOptions endpoints, @Parameters(paramLabel = "ROW") String row,
      @Parameters(paramLabel = "COLUMN", arity = "0..1",
          description = "a column such as page:html, or a family such as page (default: the whole row)") String column)
      throws IOException {
    ObjectNode delete = operation("delete");
    if (column != null) {
      delete.put(column.contains(":") ? "column" : "family", column);
    }
    out().println("deleted " + apply(endpoints, row, List.of(delete)).path(0).path("deleted"));
    return 0;
  }

  @Command(name = "mutate", mixinStandardHelpOptions = true,
      description = "Applies checks and operations to a row atomically, and prints the results as JSON.",
      footer = {"", "Example: {\"if\":[{\"column\":\"page:state\",\"absent\":true}],",
        "  \"then\":[{\"op\":\"set\",\"column\":\"page:state\",\"value\":\"bmV3\"}]}"})
  int mutate(@Mixin EndpointOptions endpoints, @Parameters(paramLabel = "ROW") String row,
      @Parameters(paramLabel = "FILE", description = "the mutation as JSON; '-': standard input") Path file)
      throws IOException {
    Request request = new Request("POST", pathOf(row), Map.of("Content-Type", "application/json"), InputFile.body(file));
    out().println(Endpoints.ok(endpoints.open().write(request)));
    return 0;
  }

  @Command(name = "get", mixinStandardHelpOptions = true,
      description = "Prints the cells of a row: column, timestamp and value.",
      footer = {"", "Control characters, and bytes that are not UTF-8, are shown as escapes."})
  int get(@Mixin ReadOptions options, @Parameters(paramLabel = "ROW") String row) throws IOException {
    String path = pathOf(row);
    Endpoints nodes = options.open();
    Map<String, Object> page = new HashMap<>();
    do {
      ObjectNode part = (ObjectNode) Endpoints.ok(nodes.send(options.request(path, page)));
      page.put("cursor", part.path("cursor").asString(null));
      options.print(part.without("cursor"), "", out());
    } while (page.get("cursor") != null);
    return 0;
  }

  @Command(name = "scan", mixinStandardHelpOptions = true,
      description = "Prints the cells of rows in order: row, column, timestamp and value.",
      footer = {"", "Control characters, and bytes that are not UTF-8, are shown as escapes."})
  int scan(@Mixin ReadOptions options,
      @Option(names = "--prefix", paramLabel = "P", description = "only rows with this prefix") String prefix,
      @Option(names = "--start", paramLabel = "ROW", description = "only from this row on") String start,
      @Option(names = "--end", paramLabel = "ROW", description = "only before this row") String end,
      @Option(names = "--limit", defaultValue = "100", paramLabel = "N",
          description = "maximum number of rows (default: ${DEFAULT-VALUE})") int limit) throws IOException {
    if (limit < 1) {
      throw usage("--limit = " + limit + ": must be at least 1");
    }
    Map<String, Object> range = new HashMap<>();
    range.put("prefix", prefix);
    range.put("start", start);
    range.put("end", end);
    printRows(options, range, limit).ifPresent(next -> spec.commandLine().getErr().println(
        "More rows follow after these %d. Raise --limit, or continue with --start '%s'.".formatted(limit, next)));
    return 0;
  }

  @Command(name = "import", mixinStandardHelpOptions = true,
      description = "Writes rows from CSV or JSON Lines. Checks all input first.",
      footer = {"", "A header names the columns, such as page:title. The first column has the names of the rows.",
        "An empty cell changes nothing. Each row is written atomically, but the import as a whole is not."})
  int importRows(@Mixin TableImport work) throws IOException, InterruptedException {
    return work.run(tableName());
  }

  @Command(name = "export", mixinStandardHelpOptions = true,
      description = "Prints the rows as CSV or JSON Lines, which 'import' reads.",
      footer = {"", "Example: flotilla table web export > web.csv", "An export is a scan, not a point-in-time snapshot."})
  int export(@Mixin TableExport work) throws IOException {
    return work.run(tableName());
  }

  /** Returns the first row beyond the limit. Only that row shows that the one before it is complete. */
  private Optional<String> printRows(ReadOptions options, Map<String, Object> range, int limit) throws IOException {
    String path = rowsPath();
    Endpoints nodes = options.open();
    Map<String, Object> parameters = new HashMap<>(range);
    String previous = "";
    long rows = 0;
    do {
      parameters.put("limit", Math.min(limit - rows + 1, PAGE_ROWS));
      JsonNode page = Endpoints.ok(nodes.send(options.request(path, parameters)));
      for (JsonNode row : page.path("rows")) {
        String name = row.path("row").asString();
        if (!name.equals(previous) && ++rows > limit) {
          return Optional.of(Printable.name(name));
        }
        previous = name;
        options.print(row, Printable.name(name) + "\t", out());
      }
      parameters.put("cursor", page.path("cursor").asString(null));
    } while (parameters.get("cursor") != null);
    return Optional.empty();
  }

  private static ObjectNode operation(String kind) {
    return JSON.createObjectNode().put("op", kind);
  }

  /** Returns the results. */
  private JsonNode apply(EndpointOptions endpoints, String row, List<ObjectNode> operations) throws IOException {
    Request request = Request.json("POST", pathOf(row), Map.of("then", operations));
    return Endpoints.ok(endpoints.open().write(request)).path("results");
  }

  /** Encodes dots too. Otherwise the row {@code ..} would be a step up the path. */
  private String pathOf(String row) {
    if (row.isEmpty()) {
      throw usage("ROW must not be empty");
    }
    return rowsPath() + "/" + Endpoints.encode(row).replace(".", "%2E");
  }

  private String rowsPath() {
    return TablesCommand.pathOf(tableName()) + "/rows";
  }

  private String tableName() {
    if (table == null) {
      throw usage("TABLE is missing: it must come before the command");
    }
    return table;
  }

  private ParameterException usage(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  private PrintWriter out() {
    return spec.commandLine().getOut();
  }
}
