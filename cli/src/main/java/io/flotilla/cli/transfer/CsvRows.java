package io.flotilla.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.backup.BadFileException;
import io.flotilla.backup.Fields;
import io.flotilla.text.Quantities;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PushbackReader;
import java.io.Reader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Reads the rows of a table from CSV, as spreadsheets save it. An empty cell has no value. */
record CsvRows(TableColumns columns, RowNames rows, Optional<Character> delimiter, Optional<Quotes> quotes,
    Optional<Long> headerLine) {
  private static final int SAMPLE_CHARS = 256 << 10;
  /** The sample goes on to the end of its last line. This is enough for the header of any export. */
  private static final int MAX_SAMPLE_CHARS = 20 << 20;
  private static final int MAX_SHOWN_COLUMNS = 10;
  /** The name of a first column that has none, as R and pandas write it. */
  private static final String INDEX = "index";
  private static final int NO_KEY = -1;

  /** {@code columns} ends with the last name, and has nothing for the key and for cells without a name. */
  private record Header(CsvLines.Line line, boolean isOfExport, List<String> names, int key, List<Optional<String>> columns) {}

  /** Describes to {@code tell} how it reads the file, before the first row. */
  void read(Reader source, TableRow.Sink sink, Consumer<String> tell) throws IOException {
    BufferedReader rest = new BufferedReader(source);
    String sample = sampleOf(rest);
    CsvLayout layout = CsvLayout.of(sample, delimiter, quotes, headerLine);
    PushbackReader whole = new PushbackReader(rest, sample.length());
    whole.unread(sample.toCharArray());
    BufferedReader text = new BufferedReader(whole);
    for (long skipped = 1; skipped < layout.headerLine(); skipped++) {
      var _ = text.readLine();
    }
    if (quotes.isPresent() || !Quotes.areOptionalWith(layout.delimiter())) {
      readRows(text, layout, quotes.orElse(Quotes.DOUBLE), sink, tell);
      return;
    }
    try (TextCopy copy = new TextCopy()) {
      copy.add(text);
      Quotes found = new QuoteChoice(tried -> linesOf(copy.read(), layout, tried), layout.delimiter()).choose();
      readRows(copy.read(), layout, found, sink, tell);
    }
  }

  private static CsvLines linesOf(Reader text, CsvLayout layout, Quotes chosen) {
    return new CsvLines(text, layout.delimiter(), layout.isSpaced(), chosen, layout.headerLine());
  }

  private void readRows(Reader text, CsvLayout layout, Quotes chosen, TableRow.Sink sink, Consumer<String> tell) throws IOException {
    CsvLines lines = linesOf(text, layout, chosen);
    Header header = headerOf(lines.next().orElseThrow(), layout.firstColumn());
    tell.accept(describe(layout, header) + (chosen == Quotes.NONE ? " Quotation marks are a part of the text." : ""));
    for (Optional<CsvLines.Line> next = lines.next(); next.isPresent(); next = lines.next()) {
      sink.add(rowOf(next.get(), header));
    }
  }

  private static String sampleOf(BufferedReader text) throws IOException {
    StringBuilder sample = new StringBuilder();
    for (int next = text.read(); next >= 0; next = text.read()) {
      sample.append((char) next);
      if (sample.length() >= (next == '\n' || next == '\r' ? SAMPLE_CHARS : MAX_SAMPLE_CHARS)) {
        break;
      }
    }
    return sample.toString();
  }

  private Header headerOf(CsvLines.Line line, int firstColumn) throws BadFileException {
    boolean isOfExport = isOfExport(line);
    List<String> names = namesIn(line, isOfExport);
    int keyAt = keyOf(line, names, firstColumn);
    List<Optional<String>> found = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    for (int at = 0; at < line.width(); at++) {
      String name = at == firstColumn && names.get(at).isEmpty() ? INDEX : names.get(at);
      Optional<String> column = at == keyAt || name.isEmpty()
          ? Optional.empty()
          : Optional.of(columns.columnOf(line.place(), name));
      if (column.isPresent() && (!seen.add(column.get()) || (keyAt != NO_KEY && name.equals(names.get(keyAt))))) {
        throw new BadFileException(line.place(), "the header has the column %s twice".formatted(Fields.quoted(name)));
      }
      found.add(column);
    }
    return new Header(line, isOfExport, names, keyAt, found);
  }

  private int keyOf(CsvLines.Line line, List<String> names, int firstColumn) throws BadFileException {
    if (rows.column().isEmpty()) {
      return rows.areNumbered() ? NO_KEY : firstColumn;
    }
    int at = names.subList(0, line.width()).indexOf(rows.column().get());
    if (at < 0) {
      throw new BadFileException(line.place(),
          "the header has no column %s for --row-column".formatted(Fields.quoted(rows.column().get())));
    }
    return at;
  }

  /** An export keeps this header also if a spreadsheet saves it again. In any other file, an apostrophe is text. */
  private static boolean isOfExport(CsvLines.Line header) {
    return header.cells().getFirst().equals(CsvTable.ROW)
        && header.cells().subList(1, header.width()).stream().map(FormulaGuard::remove).allMatch(TableColumns::hasFamily);
  }

  private static String textOf(String cell, boolean isOfExport) {
    return isOfExport ? FormulaGuard.remove(cell) : cell;
  }

  /** Spaces around a name are a slip, unless it has its family, as in an export. */
  private static List<String> namesIn(CsvLines.Line line, boolean isOfExport) {
    return line.cells().stream().map(cell -> textOf(cell, isOfExport)).map(String::stripLeading)
        .map(name -> TableColumns.hasFamily(name) ? name : name.replace('\u00a0', ' ').strip()).toList();
  }

  private static String describe(CsvLayout layout, Header header) {
    List<String> all = header.columns.stream().flatMap(Optional::stream).toList();
    String shown = all.stream().limit(MAX_SHOWN_COLUMNS).map(Fields::quoted).collect(Collectors.joining(", "));
    return "Reading with the delimiter %s and the header in line %s.%s%nThe rows are %s. Columns: %s%s.".formatted(
        CsvLayout.nameOf(layout.delimiter()), layout.headerLine(),
        layout.headerLine() > 1 ? " The lines above it are left out." : "", describeKey(header), shown,
        all.size() > MAX_SHOWN_COLUMNS ? " and %s more".formatted(all.size() - MAX_SHOWN_COLUMNS) : "");
  }

  private static String describeKey(Header header) {
    if (header.key == NO_KEY) {
      return "numbered";
    }
    String name = header.names.get(header.key);
    return "named by " + (name.isEmpty() ? "column " + (header.key + 1) : Fields.quoted(name));
  }

  private TableRow rowOf(CsvLines.Line line, Header header) throws BadFileException {
    List<String> cells = line.cells();
    int named = header.columns.size();
    if (cells.size() < named) {
      throw new BadFileException(line.place(), "it has %s, but the header in %s has %d. Complete the row, or remove the line"
          .formatted(Quantities.count(cells.size(), "cell"), header.line.place(), named));
    }
    if (namesIn(line, header.isOfExport).subList(0, named).equals(header.names.subList(0, named))) {
      throw new BadFileException(line.place(), "it repeats the header; remove it");
    }
    TableRow row = header.key == NO_KEY ? rows.next(line.place()) : namedRow(line, header);
    for (int at = 0; at < cells.size(); at++) {
      Optional<String> column = at < named ? header.columns.get(at) : Optional.empty();
      if (column.isPresent() && !cells.get(at).isEmpty()) {
        row.set(column.get(), textOf(cells.get(at), header.isOfExport).getBytes(UTF_8));
      } else if (at != header.key && !cells.get(at).isBlank()) {
        throw new BadFileException(line.place(),
            ("cell %d has text, but no name in %s. Quote a text that contains the delimiter, "
            + "or name the header's line with --header-line").formatted(at + 1, header.line.place()));
      }
    }
    return row;
  }

  private TableRow namedRow(CsvLines.Line line, Header header) throws BadFileException {
    int key = header.key;
    if (line.cells().get(key).isBlank()) {
      throw new BadFileException(line.place(),
          "cell %d is empty, but must have the name of the row; see --row-column and --number-rows".formatted(key + 1));
    }
    return rows.named(line.place(), textOf(line.cells().get(key), header.isOfExport));
  }
}
