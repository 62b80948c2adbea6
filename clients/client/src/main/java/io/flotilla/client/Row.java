package io.flotilla.client;

import io.flotilla.client.internal.JsonObject;
import io.flotilla.client.internal.Text;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The cells that a read has found in one row of a {@link Table}. Immutable. */
public final class Row {
  private final String key;
  private final List<Cell> cells;

  private Row(String key, List<Cell> cells) {
    this.key = key;
    this.cells = List.copyOf(cells);
  }

  static Row of(JsonObject json) {
    return new Row(json.string("row"), json.objects("cells").stream().map(Cell::new).toList());
  }

  /** Joins the parts of rows that have continued on a later page. */
  static List<Row> joined(List<Row> parts) {
    Map<String, List<Cell>> cells = new LinkedHashMap<>();
    parts.forEach(part -> cells.computeIfAbsent(part.key, key -> new ArrayList<>()).addAll(part.cells));
    return cells.entrySet().stream().map(row -> new Row(row.getKey(), row.getValue())).toList();
  }

  /** The row's key. */
  public String key() {
    return key;
  }

  /** The cells by column, and within a column the newest first. */
  public List<Cell> cells() {
    return cells;
  }

  /** The newest version of the column that the read has found. */
  public Optional<Cell> cell(String column) {
    return cells.stream().filter(cell -> cell.column().equals(column)).findFirst();
  }

  @Override
  public String toString() {
    return "Row[" + Text.printable(key) + ", " + cells.size() + " cells]";
  }
}
