package io.flotilla.client;

import io.flotilla.client.internal.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * A page of a {@link RowScan}. It may be short or empty although more rows follow. A row that alone exceeds a page
 * continues on the next one, under the same key. Immutable.
 */
public final class RowPage {
  private final RowScan scan;
  private final List<Row> rows;
  private final Optional<String> cursor;

  RowPage(RowScan scan, JsonObject json) {
    this.scan = scan;
    this.rows = json.objects("rows").stream().map(Row::of).toList();
    this.cursor = json.optionalString("cursor");
  }

  /** The rows of this page, in order. */
  public List<Row> rows() {
    return rows;
  }

  /** The scan for the next page, unless this is the last one. */
  public Optional<RowScan> next() {
    return cursor.map(scan::at);
  }

  /** Where the next page begins, as URL-safe text for {@link RowScan#at}. */
  public Optional<String> cursor() {
    return cursor;
  }
}
