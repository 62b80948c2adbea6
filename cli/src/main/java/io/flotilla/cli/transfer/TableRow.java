package io.flotilla.cli.transfer;

import static io.flotilla.cli.common.Json.JSON;

import io.flotilla.backup.BadFileException;
import io.flotilla.kv.row.TableNames;
import java.io.IOException;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A row of a file, with the steps of the mutation that writes it. {@code place} is a text such as "line 7". */
record TableRow(String place, String row, ArrayNode sets) {
  /** Takes the rows of a file. */
  interface Sink {
    void add(TableRow row) throws IOException;
  }

  static TableRow named(String place, String row) throws BadFileException {
    try {
      return new TableRow(place, TableNames.checkRow(row), JSON.createArrayNode());
    } catch (IllegalArgumentException invalid) {
      throw new BadFileException(place, invalid.getMessage());
    }
  }

  ObjectNode set(String column, byte[] value) {
    return sets.addObject().put("op", "set").put("column", column).put("value", value);
  }
}
