package io.flotilla.kv.row;

import io.flotilla.codec.Since;
import java.util.List;
import java.util.Optional;

/**
 * The rows and cells that a read returns. The filter runs in the group that has the row. Begin with {@link #NEWEST}.
 *
 * @param columns such as {@code page:html} or {@code links:*}, where a final {@code *} matches the rest. Empty: all
 * @param versions at most this many for each column: the newest ones from {@code from} to before {@code to}
 * @param from a timestamp in microseconds
 * @param where only rows whose newest version of a column has a value. The other components do not affect it
 */
@Since(2)
public record RowFilter(List<String> columns, int versions, long from, long to, Optional<Mutation.ColumnEquals> where) {
  /** The newest version of each column. */
  public static final RowFilter NEWEST = new RowFilter(List.of(), 1, 0, TableNames.NO_END, Optional.empty());

  public RowFilter {
    columns = List.copyOf(columns);
    TableNames.require(columns.size() <= TableLimits.MAX_STEPS,
        "a filter must name at most %d columns, not %d", TableLimits.MAX_STEPS, columns.size());
    columns.forEach(RowFilter::checkPattern);
    TableNames.require(versions >= 1 && versions <= TableLimits.MAX_VERSIONS,
        "versions must be from 1 to %d, not %d", TableLimits.MAX_VERSIONS, versions);
    TableNames.checkTimes(from, to);
  }

  private static void checkPattern(String pattern) {
    String stem = stemOf(pattern);
    if (!pattern.endsWith("*") || stem.contains(":")) {
      TableNames.checkColumn(stem);
    } else if (!stem.isEmpty()) {
      TableNames.checkFamily(stem);
    }
  }

  private static String stemOf(String pattern) {
    return pattern.endsWith("*") ? pattern.substring(0, pattern.length() - 1) : pattern;
  }

  public RowFilter withColumns(String... patterns) {
    return new RowFilter(List.of(patterns), versions, from, to, where);
  }

  public RowFilter withVersions(int count) {
    return new RowFilter(columns, count, from, to, where);
  }

  public RowFilter withFrom(long timestamp) {
    return new RowFilter(columns, versions, timestamp, to, where);
  }

  public RowFilter withTo(long timestamp) {
    return new RowFilter(columns, versions, from, timestamp, where);
  }

  public RowFilter where(String column, byte[] value) {
    return new RowFilter(columns, versions, from, to, Optional.of(new Mutation.ColumnEquals(column, value)));
  }

  /** Whether {@link #columns} selects this column. */
  public boolean selects(String column) {
    return columns.isEmpty() || columns.stream().anyMatch(pattern ->
        pattern.endsWith("*") ? column.regionMatches(0, pattern, 0, pattern.length() - 1) : column.equals(pattern));
  }

  /** The lowest column that each of {@link #columns} can select. */
  public List<String> stems() {
    return columns.stream().map(RowFilter::stemOf).toList();
  }
}
