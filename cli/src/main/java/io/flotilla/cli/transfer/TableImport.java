package io.flotilla.cli.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.backup.BadFileException;
import io.flotilla.backup.Content;
import io.flotilla.backup.Fields;
import io.flotilla.backup.Lines;
import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.InputFile;
import io.flotilla.cli.common.ProgressDisplay;
import io.flotilla.cli.common.Retries;
import io.flotilla.os.TemporaryFolder;
import io.flotilla.terminal.Interruption;
import io.flotilla.text.FileKind;
import io.flotilla.text.Printable;
import io.flotilla.text.Quantities;
import io.flotilla.work.CommandFailedException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;
import tools.jackson.databind.JsonNode;

/** The options and the work of {@code flotilla table TABLE import}. */
public final class TableImport {
  /** Reads the value of {@code --delimiter}. */
  static final class Delimiter implements ITypeConverter<Character> {
    @Override
    public Character convert(String text) {
      String plain = text.equals("tab") || text.equals("\\t") ? "\t" : text;
      if (!plain.matches("[^\"\r\n]") || plain.length() != 1) {
        throw new TypeConversionException("'%s': must be 'tab', or one character other than a quotation mark"
            .formatted(Printable.line(text)));
      }
      return plain.charAt(0);
    }
  }

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Mixin
  private EndpointOptions endpoints;

  @Parameters(paramLabel = "FILE", description = "CSV or JSON Lines, gzipped or not; '-': standard input")
  private Path file;

  @Option(names = "--row-column", paramLabel = "NAME",
      description = "the column with the names of the rows (default: the first of a CSV file, or the field id)")
  private String key;

  @Option(names = "--number-rows", description = "name the rows 00000001 and so on, if no column is unique")
  private boolean numbersRows;

  @Option(names = "--row-prefix", paramLabel = "P", description = "put this text before the name of each row")
  private String rowPrefix = "";

  @Option(names = "--family", paramLabel = "FAMILY",
      description = "the family of columns that name none (default: the only one)")
  private String family;

  @Option(names = "--delimiter", paramLabel = "CHAR", converter = Delimiter.class,
      description = "of a CSV file, such as ';' or tab (default: as the first lines show)")
  private Character delimiter;

  @Option(names = "--quotes", paramLabel = "KIND", description = "how a CSV file writes a quotation mark in a quoted cell: "
      + "double, backslash, or none if it quotes no cell (default: double; with tabs or bars, as the file shows)")
  private Quotes quotes;

  @Option(names = "--header-line", paramLabel = "N", description = "of a CSV file (default: as the first lines show)")
  private Long headerLine;

  @Option(names = "--encoding", paramLabel = "NAME",
      description = "of a CSV file, such as windows-1252 (default: UTF-8 or UTF-16)")
  private Charset encoding;

  @Option(names = "--skip-empty-rows", description = "skip the rows without any value, which a table cannot have")
  private boolean skipsEmptyRows;

  @Option(names = "--overwrite", description = "with --number-rows: write to rows whose numbers an earlier import has used")
  private boolean overwrites;

  /** Returns the exit status. */
  public int run(String table) throws IOException, InterruptedException {
    if (headerLine != null && headerLine < 1) {
      throw new ParameterException(spec.commandLine(), "--header-line = " + headerLine + ": must be at least 1");
    }
    if (numbersRows && key != null) {
      throw new ParameterException(spec.commandLine(), "--number-rows and --row-column both name the rows; choose one");
    }
    if (overwrites && !numbersRows) {
      throw new ParameterException(spec.commandLine(), "--overwrite needs --number-rows; named rows are always written");
    }
    Endpoints.keepConnections(RowWriter.AT_ONCE);
    Retries nodes = new Retries(endpoints.open(), Retries.USUAL_LIMIT, err());
    RemoteTable target = RemoteTable.read(table, nodes);
    TableColumns columns = columnsOf(target);
    if (numbersRows && !overwrites) {
      throwIfNumbersAreUsed(table, nodes);
    }
    Path folder = TemporaryFolder.usual();
    try (Spool names = new Spool(folder); Spool cells = new Spool(folder); Spool mutations = new Spool(folder)) {
      TableInput input = new TableInput(table, skipsEmptyRows, names, cells);
      read(columns, input);
      MutationPlan plan = new MutationPlan(target, nodes, mutations);
      plan.addAll(cells, err());
      return Interruption.reaching(() -> write(new RowWriter(nodes, target, err()), mutations, plan, input));
    } catch (BadFileException bad) {
      throw new CommandFailedException("%s: %s\nNothing was imported.".formatted(InputFile.nameOf(file), bad.getMessage()), bad);
    }
  }

  private TableColumns columnsOf(RemoteTable table) {
    SortedSet<String> families = new TreeSet<>(table.families().keySet());
    if (family != null && !families.contains(family)) {
      throw new CommandFailedException("--family = %s: must be one of %s"
          .formatted(Printable.line(family), String.join(", ", families)));
    }
    return new TableColumns(families, Optional.ofNullable(family));
  }

  /** Each file starts at the same number, so its rows would replace unrelated ones. */
  private void throwIfNumbersAreUsed(String table, Retries nodes) throws IOException {
    String scan = "/v1/tables/%s/rows?limit=1&prefix=%s".formatted(Endpoints.encode(table), Endpoints.encode(rowPrefix + "0"));
    JsonNode rows = Endpoints.ok(nodes.send(Endpoints.Request.get(scan))).path("rows");
    if (!rows.isEmpty()) {
      throw new CommandFailedException(("the table already has the row %s, so nothing was imported. Give this file its own "
          + "--row-prefix. To write to the numbered rows again, add --overwrite").formatted(Fields.quoted(rows.get(0).path("row").asString())));
    }
  }

  private void read(TableColumns columns, TableInput input) throws IOException {
    try (ProgressDisplay progress = ProgressDisplay.ofFile(err(), "reading", file);
        Content content = Content.of(progress.counting(InputFile.open(file)))) {
      if (content.kind() == Content.Kind.EMPTY) {
        throw new BadFileException("line 1", "the input is empty");
      }
      read(content, columns, input);
    }
    input.throwIfARowIsRepeated();
  }

  private void read(Content content, TableColumns columns, TableRow.Sink sink) throws IOException {
    Content.Kind kind = content.kind();
    BufferedInputStream text = new BufferedInputStream(content);
    text.mark(FileKind.HEAD_BYTES);
    boolean isJson = new String(text.readNBytes(FileKind.HEAD_BYTES), ISO_8859_1).matches("(?s)\\s*\\{\\s*\".*");
    text.reset();
    if (kind == Content.Kind.BACKUP || kind == Content.Kind.CONSUL) {
      throw new BadFileException("line 1",
          kind == Content.Kind.BACKUP ? "the file is a backup; use 'backup restore --table'"
          : "the file is a JSON array, but must have one object in each line");
    }
    if (isJson && Stream.of(delimiter, quotes, headerLine, encoding).anyMatch(Objects::nonNull)) {
      throw new BadFileException("line 1", "the file is JSON, but --delimiter, --quotes, --header-line and --encoding are for CSV");
    }
    RowNames rows = new RowNames(Optional.ofNullable(key), numbersRows, rowPrefix);
    if (isJson) {
      new JsonRows(columns, rows).read(new Lines(text), sink);
    } else {
      new CsvRows(columns, rows, Optional.ofNullable(delimiter), Optional.ofNullable(quotes), Optional.ofNullable(headerLine))
          .read(new TextLines(text, charsetOf(content, Optional.ofNullable(encoding))), sink, err()::println);
    }
  }

  /** The content of a file with a byte order mark is already UTF-8. Decoding it as anything else would garble it. */
  static Charset charsetOf(Content content, Optional<Charset> given) throws BadFileException {
    Optional<Charset> marked = content.markedCharset();
    if (marked.isPresent() && given.isPresent() && !marked.get().name().startsWith(given.get().name())) {
      throw new BadFileException("line 1", "the file's byte order mark says %s, and not %s; leave out --encoding"
          .formatted(marked.get(), given.get()));
    }
    return marked.isPresent() ? UTF_8 : given.orElse(UTF_8);
  }

  /** Prints a failure itself, because after Ctrl-C the process ends as soon as this returns. */
  private int write(RowWriter writer, Spool mutations, MutationPlan plan, TableInput input) throws IOException, InterruptedException {
    writer.write(mutations, plan.rows());
    if (writer.rows() < plan.rows()) {
      writer.failures().forEach(failure -> err().println(InputFile.nameOf(file) + ": " + failure));
      err().println(String.format(Locale.ROOT, "The import has stopped after %,d of %s. A rerun%s writes all of them again.",
          writer.rows(), Quantities.count(plan.rows(), "row"), numbersRows ? " with --overwrite" : ""));
      return 1;
    }
    spec.commandLine().getOut().println("Imported %s with %s."
        .formatted(Quantities.count(writer.rows(), "row"), Quantities.count(writer.cells(), "cell")));
    input.noteOnEmptyRows().ifPresent(err()::println);
    long agedCells = plan.agedCells() + writer.agedCells();
    if (agedCells > 0) {
      err().println("Skipped %s older than maxAge.".formatted(Quantities.count(agedCells, "cell")));
    }
    return 0;
  }

  private PrintWriter err() {
    return spec.commandLine().getErr();
  }
}
