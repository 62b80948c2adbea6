package io.flotilla.kv.table;

import java.util.List;
import java.util.Optional;

/**
 * One page of rows. If there is a cursor, more may follow, even if this page is empty. A row that alone exceeds a page
 * continues on the next one, under the same name.
 */
public record RowPage(List<Row> rows, Optional<String> cursor) {
  public RowPage {
    rows = List.copyOf(rows);
  }
}
