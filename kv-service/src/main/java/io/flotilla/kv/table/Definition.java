package io.flotilla.kv.table;

import io.flotilla.kv.row.StoredTable;

/**
 * The definition of a table, as a client has read it.
 *
 * @param incarnation the revision at which the table was created. A later table with this name has a higher one
 * @param revision the revision at which the definition was last written
 */
public record Definition(String name, StoredTable table, long incarnation, long revision) {
  public boolean isDropping() {
    return table instanceof StoredTable.DroppingTable;
  }

  TableInfo info() {
    return new TableInfo(name, table.families(), isDropping());
  }
}
