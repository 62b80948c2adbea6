package io.flotilla.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.backup.BadFileException;
import io.flotilla.backup.Fields;
import io.flotilla.cli.common.Quantities;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.nio.CharBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Reads the rows of a table from CSV, as spreadsheets save it. An empty cell has no value.
 *
 * @param key the name of the column with the rows' names. By default, the first one
 */
record CsvRows(TableColumns columns, Optional<String> key, Optional<Character> delimiter, Optional<Long> headerLine) {
  /** {@code columns} has nothing for the key and for cells without a name. */
  private record Header(CsvLines.Line line, int key, List<Optional<String>> columns) {}

  /** Returns the number of the header's line. */
  long read(Reader source, TableRow.Sink sink) throws IOException {
    BufferedReader text = new BufferedReader(source);
    CsvLayout layout = CsvLayout.of(sampleOf(text), delimiter, headerLine);
    for (long skipped = 1; skipped < layout.headerLine(); skipped++) {
      var _ = text.readLine();
    }
    CsvLines lines = new CsvLines(text, layout.delimiter(), layout.isSpaced(), layout.headerLine());
    Header header = headerOf(lines.next().orElseThrow());
    for (Optional<CsvLines.Line> next = lines.next(); next.isPresent(); next = lines.next()) {
      sink.add(rowOf(next.get(), header));
    }
    return layout.headerLine();
  }

  private static String sampleOf(BufferedReader text) throws IOException {
    text.mark(CsvLayout.SAMPLE_CHARS + 1);
    CharBuffer sample = CharBuffer.allocate(CsvLayout.SAMPLE_CHARS);
    while (sample.hasRemaining() && text.read(sample) >= 0) {
      // The next call reads more.
    }
    text.reset();
    return sample.flip().toString();
  }

  private Header headerOf(CsvLines.Line line) throws BadFileException {
    List<String> names = namesIn(line);
    int keyAt = names.indexOf(key.orElseGet(() ->
        names.stream().filter(name -> !name.isEmpty()).findFirst().orElseThrow()));
    if (keyAt < 0) {
      throw new BadFileException(line.place(),
          "the header has no column %s for --row-column".formatted(Fields.quoted(key.orElseThrow())));
    }
    List<Optional<String>> found = new ArrayList<>();
    for (int at = 0; at < names.size(); at++) {
      String name = names.get(at);
      Optional<String> column = at == keyAt || name.isEmpty()
          ? Optional.empty()
          : Optional.of(columns.columnOf(line.place(), name));
      if (column.isPresent() && (found.contains(column) || name.equals(names.get(keyAt)))) {
        throw new BadFileException(line.place(), "the header has the column %s twice".formatted(Fields.quoted(name)));
      }
      found.add(column);
    }
    return new Header(line, keyAt, found);
  }

  /** Spaces around a name are a slip, unless it has its family, as in an export. */
  private static List<String> namesIn(CsvLines.Line line) {
    return line.cells().stream().map(FormulaGuard::remove)
        .map(name -> name.contains(":") ? name.stripLeading() : name.replace('\u00a0', ' ').strip()).toList();
  }

  private static TableRow rowOf(CsvLines.Line line, Header header) throws BadFileException {
    List<String> cells = line.cells();
    long named = IntStream.range(0, header.columns.size())
        .filter(at -> at == header.key || header.columns.get(at).isPresent()).max().orElseThrow() + 1L;
    if (cells.size() < named) {
      throw new BadFileException(line.place(), "it has %s, but the header in %s has %d"
          .formatted(Quantities.count(cells.size(), "cell"), header.line.place(), named));
    }
    if (namesIn(line).equals(namesIn(header.line))) {
      throw new BadFileException(line.place(), "it repeats the header; remove it");
    }
    if (cells.get(header.key).isBlank()) {
      throw new BadFileException(line.place(),
          "cell %d is empty, but must have the name of the row".formatted(header.key + 1));
    }
    TableRow row = TableRow.named(line.place(), FormulaGuard.remove(cells.get(header.key)));
    for (int at = 0; at < cells.size(); at++) {
      Optional<String> column = at < named ? header.columns.get(at) : Optional.empty();
      if (column.isPresent() && !cells.get(at).isEmpty()) {
        row.set(column.get(), FormulaGuard.remove(cells.get(at)).getBytes(UTF_8));
      } else if (at != header.key && !cells.get(at).isBlank()) {
        throw new BadFileException(line.place(),
            ("cell %d has text, but no name in %s. Quote a text that contains the delimiter, "
            + "or name the header's line with --header-line").formatted(at + 1, header.line.place()));
      }
    }
    if (row.sets().isEmpty()) {
      throw new BadFileException(line.place(),
          "the row %s has no value, and a table has no empty rows".formatted(Fields.quoted(row.row())));
    }
    return row;
  }
}
