package io.flotilla.kv.table;

import java.util.List;
import java.util.Optional;

/** The cells of a row that a filter has selected, by column and newest first. */
public record Row(String name, List<Cell> cells) {
  public Row {
    cells = List.copyOf(cells);
  }

  public Optional<Cell> newest(String column) {
    return cells.stream().filter(cell -> cell.column().equals(column)).findFirst();
  }
}
