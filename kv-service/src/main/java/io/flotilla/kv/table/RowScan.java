package io.flotilla.kv.table;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvRequest.Consistency;
import io.flotilla.kv.row.RowFilter;
import io.flotilla.kv.row.TableKeys;
import io.flotilla.kv.row.TableNames;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Which rows a page has, and which of their cells. Rows are ordered by their bytes in UTF-8. Immutable. */
public final class RowScan {
  private static final RowScan ALL = prefix("");

  /** A function of the table's name. */
  private final UnaryOperator<String> keyPrefix;
  private final Bounds bounds;
  private final RowFilter filter;
  private final int limit;
  private final Optional<String> cursor;
  private final Consistency consistency;

  private record Bounds(String startRow, String endRow, KeyRange keys) {}

  private RowScan(UnaryOperator<String> keyPrefix, Bounds bounds, RowFilter filter, int limit, Optional<String> cursor,
      Consistency consistency) {
    this.keyPrefix = keyPrefix;
    this.bounds = bounds;
    this.filter = filter;
    this.limit = limit;
    this.cursor = cursor;
    this.consistency = consistency;
  }

  /** All rows, 100 on each page, with the newest version of each column. */
  public static RowScan all() {
    return ALL;
  }

  /** The rows that begin with this text. */
  public static RowScan prefix(String prefix) {
    TableNames.checkRowBound(prefix);
    return of(table -> TableKeys.ofRowsFrom(table, prefix));
  }

  /** Only this row. Unlike {@link Table#read}, a scan returns a large row in pages. */
  public static RowScan row(String row) {
    TableNames.checkRow(row);
    return of(table -> TableKeys.ofRow(table, row));
  }

  private static RowScan of(UnaryOperator<String> keyPrefix) {
    return new RowScan(keyPrefix, new Bounds("", "", KeyRange.ALL), RowFilter.NEWEST, KvLimits.DEFAULT_SCAN_ITEMS,
        Optional.empty(), Consistency.LINEARIZABLE);
  }

  /** Leaves out the rows before this one. */
  public RowScan withStart(String row) {
    return with(new Bounds(TableNames.checkRowBound(row), bounds.endRow, bounds.keys));
  }

  /** Leaves out this row and all later ones. Empty: no end. */
  public RowScan withEnd(String row) {
    return with(new Bounds(bounds.startRow, TableNames.checkRowBound(row), bounds.keys));
  }

  /** Reads only the columns whose keys are in this range. The borders of shards always lie between rows. */
  public RowScan withKeys(KeyRange keys) {
    return with(new Bounds(bounds.startRow, bounds.endRow, keys));
  }

  private RowScan with(Bounds other) {
    return new RowScan(keyPrefix, other, filter, limit, cursor, consistency);
  }

  public RowScan withFilter(RowFilter other) {
    return new RowScan(keyPrefix, bounds, other, limit, cursor, consistency);
  }

  /** At most this many rows on a page: 1 to {@link KvLimits#MAX_SCAN_ITEMS}. */
  public RowScan withLimit(int rows) {
    return new RowScan(keyPrefix, bounds, filter, rows, cursor, consistency);
  }

  public RowScan withConsistency(Consistency other) {
    return new RowScan(keyPrefix, bounds, filter, limit, cursor, other);
  }

  /** The same scan, from the next page on. */
  public RowScan from(String nextCursor) {
    return new RowScan(keyPrefix, bounds, filter, limit, Optional.of(nextCursor), consistency);
  }

  RowFilter filter() {
    return filter;
  }

  /** The scan of the keys that these rows have in the table. */
  KvRequest.Scan in(String table) {
    KeyRange rows = new KeyRange(TableKeys.ofRowsFrom(table, bounds.startRow),
        bounds.endRow.isEmpty() ? "" : TableKeys.ofRowsFrom(table, bounds.endRow));
    KeyRange keys = rows.intersect(bounds.keys).orElse(new KeyRange(rows.start(), rows.start()));
    return new KvRequest.Scan(utf8(keyPrefix.apply(table)), Optional.of(utf8(keys.start())),
        Optional.of(utf8(keys.end())).filter(end -> end.length > 0), limit, cursor, consistency);
  }

  private static byte[] utf8(String key) {
    return key.getBytes(StandardCharsets.UTF_8);
  }
}
