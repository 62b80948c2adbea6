package io.flotilla.cli.transfer;

import io.flotilla.kv.row.TableKeys;
import java.util.Optional;

/** Counts the rows that the keys of one table belong to. The keys must come in order. */
final class RowCount {
  private Optional<String> last = Optional.empty();
  private long rows;

  /** A table's definition belongs to no row. */
  void add(Entry entry) {
    Optional<String> row = TableKeys.placeOf(entry.key().toString()).map(TableKeys.Place::row);
    if (row.isPresent() && !row.equals(last)) {
      last = row;
      rows++;
    }
  }

  long rows() {
    return rows;
  }
}
