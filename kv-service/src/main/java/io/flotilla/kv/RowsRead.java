package io.flotilla.kv;

import io.flotilla.codec.Since;
import io.flotilla.kv.row.StoredColumn;
import java.util.List;
import java.util.Optional;

/** One page of a {@link KvRequest.ReadRows}. If there is a cursor, more may follow, even if this page is empty. */
@Since(2)
public record RowsRead(List<FoundRow> rows, Optional<String> cursor) implements KvAnswer {
  @Since(2)
  public record FoundRow(String name, List<FoundColumn> columns) {}

  /** {@code cells} has the versions that the filter has selected. */
  @Since(2)
  public record FoundColumn(String name, StoredColumn cells) {}
}
