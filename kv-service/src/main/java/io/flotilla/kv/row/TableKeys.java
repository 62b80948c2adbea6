package io.flotilla.kv.row;

import java.util.Optional;

/**
 * The keys of a table. The key {@code tables/web/} has the definition, and each column of each row has the key
 * <code>tables/web/{ROW U+0001}FAMILY:QUALIFIER</code>. The braces make a row a unit, so it never spans shards.
 * Keys sort by row, and then by column.
 */
public final class TableKeys {
  /** The prefix of all tables. */
  public static final String ROOT = "tables/";
  /** It sorts below each character of a row. With the brace alone, the row {@code ab} would sort before {@code a}. */
  private static final String ROW_END = "\u0001}";

  /** What the key of a column stands for. */
  public record Place(String table, String row, String column) {}

  private TableKeys() {}

  /** The key of the definition, which is also the prefix of all other keys of the table. */
  public static String ofTable(String table) {
    return ROOT + table + '/';
  }

  /**
   * The prefix of the keys of all rows that begin with this text. It is also the border between the rows below the
   * text and all others.
   */
  public static String ofRowsFrom(String table, String text) {
    // A brace would end the unit. The bar is its neighbour in Unicode, so this keeps the order.
    return ofTable(table) + '{' + text.replace("|", "|0").replace("}", "|1");
  }

  /** The prefix of the keys of one row. */
  public static String ofRow(String table, String row) {
    return ofRowsFrom(table, row) + ROW_END;
  }

  public static String ofColumn(String table, String row, String column) {
    return ofRow(table, row) + column;
  }

  /**
   * The row of a column's key. A shard's border may end within the row, and gives that part of it. Empty for other keys.
   */
  public static Optional<String> rowAt(String key) {
    int rowEnd = key.indexOf(ROW_END);
    return placeOf((rowEnd < 0 ? key : key.substring(0, rowEnd)) + ROW_END + "any:").map(Place::row);
  }

  /** Empty if no column has this key. */
  public static Optional<Place> placeOf(String key) {
    int tableEnd = key.indexOf("/{");
    int rowEnd = key.indexOf(ROW_END);
    if (!key.startsWith(ROOT) || tableEnd < ROOT.length() || rowEnd < tableEnd) {
      return Optional.empty();
    }
    try {
      String table = TableNames.checkTable(key.substring(ROOT.length(), tableEnd));
      String row = TableNames.checkRow(key.substring(tableEnd + 2, rowEnd).replace("|1", "}").replace("|0", "|"));
      String column = TableNames.checkColumn(key.substring(rowEnd + ROW_END.length()));
      return Optional.of(new Place(table, row, column)).filter(_ -> ofColumn(table, row, column).equals(key));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
