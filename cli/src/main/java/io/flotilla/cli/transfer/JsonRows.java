package io.flotilla.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.backup.BadFileException;
import io.flotilla.backup.Fields;
import io.flotilla.backup.Lines;
import java.io.IOException;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads the rows of a table from JSON Lines. A line is either that of an export, with {@code row} and {@code cells}, or a
 * flat object whose fields are the columns. By default, its field {@code id} names the row, because fields have no order.
 */
record JsonRows(TableColumns columns, RowNames rows) {
  private static final long MAX_TIMESTAMP = 1L << 53;

  /** An export continues a long row on the next line. */
  void read(Lines lines, TableRow.Sink sink) throws IOException {
    Optional<TableRow> open = Optional.empty();
    for (Optional<Fields> next = lines.nextObject(); next.isPresent(); next = lines.nextObject()) {
      Fields line = next.get();
      String place = "line " + lines.number();
      boolean isExported = line.has("row") && line.isArray("cells");
      TableRow row = isExported ? exportedRow(line, place) : flatRow(line, place);
      if (open.isPresent() && isExported && open.get().row().equals(row.row())) {
        row = open.get();
      } else if (open.isPresent()) {
        sink.add(open.get());
      }
      if (isExported) {
        addCells(line, place, row);
      } else {
        addFields(line, row);
      }
      open = Optional.of(row);
    }
    if (open.isPresent()) {
      sink.add(open.get());
    }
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

  private void addCells(Fields line, String place, TableRow row) throws BadFileException {
    line.allowOnly("row", "cells");
    for (Fields cell : line.objects("cells")) {
      cell.allowOnly("column", "timestamp", "value");
      ObjectNode set = row.set(columns.columnOf(place, cell.text("column")), cell.base64("value"));
      if (cell.has("timestamp")) {
        set.put("timestamp", cell.number("timestamp", 0, MAX_TIMESTAMP));
      }
    }
  }

  private void addFields(Fields line, TableRow row) throws BadFileException {
    for (String field : line.fieldNames()) {
      if ((rows.areNumbered() || !field.equals(keyField())) && line.has(field)) {
        row.set(columns.columnOf(row.place(), field), line.scalar(field).getBytes(UTF_8));
      }
    }
  }
}
