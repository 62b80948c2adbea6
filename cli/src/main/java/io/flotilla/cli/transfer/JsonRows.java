package io.flotilla.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.flotilla.backup.BadFileException;
import io.flotilla.backup.Fields;
import io.flotilla.backup.Lines;
import java.io.IOException;
import java.util.Optional;

/**
 * Reads the rows of a table from JSON Lines. A line is either that of an export, with {@code row} and {@code cells}, or a
 * flat object whose fields are the columns.
 *
 * @param key the field of a flat object with the row's name. By default, it is {@code id}, because fields have no order
 */
record JsonRows(TableColumns columns, Optional<String> key) {
  private static final long MAX_TIMESTAMP = 1L << 53;

  /** An export continues a long row on the next line. */
  void read(Lines lines, TableRow.Sink sink) throws IOException {
    Optional<TableRow> open = Optional.empty();
    String keyField = key.orElse("id");
    for (Optional<Fields> next = lines.nextObject(); next.isPresent(); next = lines.nextObject()) {
      Fields line = next.get();
      String place = "line " + lines.number();
      boolean isExported = line.has("row") && line.isArray("cells");
      if (!isExported && !line.has(keyField)) {
        throw line.refused("it has no field %s with the row's name. --row-column names another field"
            .formatted(Fields.quoted(keyField)));
      }
      String name = isExported ? line.text("row") : line.scalar(keyField);
      if (open.isPresent() && !(isExported && open.get().row().equals(name))) {
        sink.add(open.get());
        open = Optional.empty();
      }
      TableRow row = open.isPresent() ? open.get() : TableRow.named(place, name);
      if (isExported) {
        addCells(line, place, row);
      } else {
        addFields(line, keyField, row);
      }
      if (row.sets().isEmpty()) {
        throw line.refused("the row %s has no value, and a table has no empty rows".formatted(Fields.quoted(name)));
      }
      open = Optional.of(row);
    }
    if (open.isPresent()) {
      sink.add(open.get());
    }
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

  private void addFields(Fields line, String keyField, TableRow row) throws BadFileException {
    for (String field : line.fieldNames()) {
      if (!field.equals(keyField) && line.has(field)) {
        row.set(columns.columnOf(row.place(), field), line.scalar(field).getBytes(UTF_8));
      }
    }
  }
}
