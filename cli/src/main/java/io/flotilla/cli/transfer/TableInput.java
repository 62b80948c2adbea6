package io.flotilla.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.backup.BadFileException;
import io.flotilla.backup.Fields;
import io.flotilla.kv.Key;
import io.flotilla.kv.row.TableKeys;
import io.flotilla.text.Quantities;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Collects the rows of a file on the disk, one entry for each column, as a {@link MutationPlan} needs them. */
final class TableInput implements TableRow.Sink {
  private final String table;
  private final boolean skipsEmptyRows;
  private final Spool names;
  private final Spool columns;
  private final Duplicates duplicates = new Duplicates(Runtime.getRuntime().maxMemory() / 4);
  private long emptyRows;
  private String firstEmptyRow = "";

  /** {@code names} gets one entry for each row. */
  TableInput(String table, boolean skipsEmptyRows, Spool names, Spool columns) {
    this.table = table;
    this.skipsEmptyRows = skipsEmptyRows;
    this.names = names;
    this.columns = columns;
  }

  @Override
  public void add(TableRow row) throws IOException {
    if (row.cells().isEmpty()) {
      addEmpty(row);
      return;
    }
    if (!row.isContinued()) {
      Entry name = new Entry(row.place(), new Key(row.row().getBytes(UTF_8)), new byte[0]);
      duplicates.note(name.key());
      names.add(name);
    }
    Map<String, List<Cell>> byColumn = row.cells().stream().collect(Collectors.groupingBy(Cell::column, TreeMap::new, Collectors.toList()));
    for (Map.Entry<String, List<Cell>> column : byColumn.entrySet()) {
      columns.add(new Entry(row.place(), Key.of(TableKeys.ofColumn(table, row.row(), column.getKey())), Cell.encode(column.getValue())));
    }
  }

  private void addEmpty(TableRow row) throws BadFileException {
    if (!skipsEmptyRows) {
      throw new BadFileException(row.place(), "the row %s has no value, so a table cannot have it; to skip such rows, add --skip-empty-rows"
          .formatted(Fields.quoted(row.row())));
    }
    firstEmptyRow = emptyRows++ == 0 ? Fields.quoted(row.row()) + " in " + row.place() : firstEmptyRow;
  }

  void throwIfARowIsRepeated() throws IOException {
    try {
      duplicates.requireNone(names);
    } catch (BadFileException twice) {
      throw new BadFileException(twice.getMessage() + "; see --row-column and --number-rows");
    }
  }

  Optional<String> noteOnEmptyRows() {
    return emptyRows == 0 ? Optional.empty() : Optional.of("Skipped %s without any value, %s %s."
        .formatted(Quantities.count(emptyRows, "row"), emptyRows == 1 ? "which is" : "the first of which is", firstEmptyRow));
  }
}
