package io.flotilla.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.backup.BadFileException;
import io.flotilla.backup.Fields;
import io.flotilla.backup.Lines;
import io.flotilla.kv.Key;
import io.flotilla.kv.row.TableLimits;
import java.io.IOException;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Reads the rows of a table from JSON Lines. A line is either that of an export, with {@code row} and {@code cells}, or a
 * flat object whose fields are the columns. By default, its field {@code id} names the row, because fields have no order.
 */
record JsonRows(TableColumns columns, RowNames rows) {
  /** Where a line of an export ends. */
  private record End(String row, Key lastColumn) {}

  /** An export continues a long row on the next line, with its next columns. So all cells of a column are in one line. */
  void read(Lines lines, TableRow.Sink sink) throws IOException {
    Optional<End> previous = Optional.empty();
    for (Optional<Fields> next = lines.nextObject(); next.isPresent(); next = lines.nextObject()) {
      Fields line = next.get();
      String place = "line " + lines.number();
      if (line.has("row") && line.isArray("cells")) {
        previous = addExported(line, exportedRow(line, place), previous, sink);
      } else {
        TableRow row = flatRow(line, place);
        addFields(line, row);
        sink.add(row);
        previous = Optional.empty();
      }
    }
  }

  private Optional<End> addExported(Fields line, TableRow row, Optional<End> previous, TableRow.Sink sink) throws IOException {
    line.allowOnly("row", "cells");
    SortedSet<Key> names = new TreeSet<>();
    for (Fields cell : line.objects("cells")) {
      row.cells().add(cellOf(cell, row.place()));
      names.add(Key.of(cell.text("column")));
    }
    if (names.isEmpty()) {
      sink.add(row);
      return previous;
    }
    boolean isContinued = previous.isPresent() && previous.get().row.equals(row.row())
        && previous.get().lastColumn.compareTo(names.getFirst()) < 0;
    sink.add(isContinued ? row.continued() : row);
    return Optional.of(new End(row.row(), names.getLast()));
  }

  private TableRow exportedRow(Fields line, String place) throws BadFileException {
    if (rows.areNumbered()) {
      throw line.refused("the rows of an export have names; leave out --number-rows");
    }
    return rows.named(place, line.text("row"));
  }

  private TableRow flatRow(Fields line, String place) throws BadFileException {
    if (rows.areNumbered()) {
      return rows.next(place);
    }
    if (!line.has(keyField())) {
      throw line.refused("it has no field %s with the row's name; see --row-column and --number-rows"
          .formatted(Fields.quoted(keyField())));
    }
    return rows.named(place, line.scalar(keyField()));
  }

  private String keyField() {
    return rows.column().orElse("id");
  }

  private Cell cellOf(Fields cell, String place) throws BadFileException {
    cell.allowOnly("column", "timestamp", "value");
    return new Cell(columns.columnOf(place, cell.text("column")),
        cell.has("timestamp") ? Optional.of(cell.number("timestamp", 0, TableLimits.MAX_TIMESTAMP)) : Optional.empty(),
        cell.base64("value"));
  }

  private void addFields(Fields line, TableRow row) throws BadFileException {
    for (String field : line.fieldNames()) {
      if ((rows.areNumbered() || !field.equals(keyField())) && line.has(field)) {
        row.set(columns.columnOf(row.place(), field), line.scalar(field).getBytes(UTF_8));
      }
    }
  }
}
