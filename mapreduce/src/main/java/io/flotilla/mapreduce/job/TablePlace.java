package io.flotilla.mapreduce.job;

import io.flotilla.codec.Since;
import io.flotilla.kv.row.TableKeys;
import java.util.Optional;

/**
 * An input or output in a table: {@code table:web} or {@code table:web/page:html}. The planner checks the names.
 *
 * @param column {@code FAMILY:QUALIFIER}; empty for whole rows
 */
@Since(2)
public record TablePlace(String table, Optional<String> column) {
  /** Empty if the text is a path or {@code kv:PREFIX}. */
  public static Optional<TablePlace> of(String inputOrOutput) {
    if (!inputOrOutput.startsWith(JobSpec.TABLE)) {
      return Optional.empty();
    }
    String[] parts = inputOrOutput.substring(JobSpec.TABLE.length()).split("/", 2);
    return Optional.of(new TablePlace(parts[0], parts.length == 1 ? Optional.empty() : Optional.of(parts[1])));
  }

  /** All keys of the table begin with this, so it is also the prefix that permissions name. */
  public String keyPrefix() {
    return TableKeys.ofTable(table);
  }

  /** Whether each cell of the other place is also in this one. */
  public boolean includes(TablePlace other) {
    return table.equals(other.table) && (column.isEmpty() || column.equals(other.column));
  }

  /** The name under which a job gets the row. */
  public String sourceOf(String row) {
    return JobSpec.TABLE + table + "/" + row;
  }

  /** The text that {@link #of} reads. */
  public String text() {
    return JobSpec.TABLE + table + column.map(name -> "/" + name).orElse("");
  }
}
