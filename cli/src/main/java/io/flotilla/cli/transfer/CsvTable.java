package io.flotilla.cli.transfer;

import static io.flotilla.cli.common.Json.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.backup.Fields;
import io.flotilla.kv.Key;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVPrinter;
import org.apache.commons.csv.QuoteMode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Collects the rows of an export on the disk, and then writes them as CSV. Only the last row shows all columns of the
 * header.
 */
final class CsvTable {
  /** The name of the first column. */
  static final String ROW = "row";

  /** Spreadsheets show no more. */
  private static final int MAX_COLUMNS = 16_383;

  private final Spool spool;
  private final SortedSet<String> columns = new TreeSet<>();
  private Optional<String> row = Optional.empty();
  private ObjectNode values = JSON.createObjectNode();
  private long emptyValues;

  CsvTable(Spool spool) {
    this.spool = spool;
  }

  /** Takes a row of a scan, or the next part of it. */
  void add(JsonNode part) throws IOException {
    String name = part.path("row").asString();
    if (!row.equals(Optional.of(name))) {
      endRow();
      row = Optional.of(name);
    }
    for (JsonNode cell : part.path("cells")) {
      String column = cell.path("column").asString();
      values.put(column, textOf(name, column, cell.path("value").binaryValue()));
      if (columns.add(column) && columns.size() > MAX_COLUMNS) {
        throw new CommandFailedException("the table has over %d columns; choose some with --columns, or use --format jsonl".formatted(MAX_COLUMNS));
      }
    }
  }

  private String textOf(String name, String column, byte[] value) {
    String text = new String(value, UTF_8);
    if (!Arrays.equals(text.getBytes(UTF_8), value) || text.indexOf('\0') >= 0) {
      throw new CommandFailedException("the column %s of the row %s is not text; use --format jsonl"
          .formatted(Fields.quoted(column), Fields.quoted(name)));
    }
    emptyValues += text.isEmpty() ? 1 : 0;
    return text;
  }

  private void endRow() throws IOException {
    if (row.isPresent()) {
      spool.add(new Entry("", new Key(row.get().getBytes(UTF_8)), JSON.writeValueAsBytes(values)));
      values = JSON.createObjectNode();
    }
  }

  long emptyValues() {
    return emptyValues;
  }

  /** All cells have quotes. Otherwise a spreadsheet that expects semicolons could find a formula after one. */
  void writeTo(Appendable out) throws IOException {
    endRow();
    CSVPrinter printer = CSVFormat.RFC4180.builder().setQuoteMode(QuoteMode.ALL_NON_NULL).setRecordSeparator('\n').get()
        .print(out);
    printer.printRecord(Stream.concat(Stream.of(ROW), columns.stream().map(FormulaGuard::add)));
    for (Spool.Cursor rows = spool.read(); rows.hasNext();) {
      Entry next = rows.next();
      JsonNode cells = JSON.readTree(next.value());
      printer.printRecord(Stream.concat(Stream.of(FormulaGuard.add(next.key().toString())),
          columns.stream().map(column -> cells.has(column) ? FormulaGuard.add(cells.get(column).asString()) : null)));
    }
  }
}
