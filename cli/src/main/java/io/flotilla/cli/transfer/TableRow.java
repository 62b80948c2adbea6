package io.flotilla.cli.transfer;

import io.flotilla.backup.BadFileException;
import io.flotilla.kv.row.TableNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The cells that one line of a file has for a row.
 *
 * @param place a text such as "line 7"
 * @param isContinued whether the previous line has other columns of the row
 */
record TableRow(String place, String row, boolean isContinued, List<Cell> cells) {
  /** Takes the rows of a file. */
  interface Sink {
    void add(TableRow row) throws IOException;
  }

  static TableRow named(String place, String row) throws BadFileException {
    try {
      return new TableRow(place, TableNames.checkRow(row), false, new ArrayList<>());
    } catch (IllegalArgumentException invalid) {
      throw new BadFileException(place, invalid.getMessage());
    }
  }

  TableRow continued() {
    return new TableRow(place, row, true, cells);
  }

  void set(String column, byte[] value) {
    cells.add(new Cell(column, Optional.empty(), value));
  }
}
