package io.flotilla.mapreduce.io;

import io.flotilla.kv.row.RowFilter;
import io.flotilla.kv.row.TableLimits;
import io.flotilla.kv.table.Cell;
import io.flotilla.kv.table.Row;
import io.flotilla.kv.table.RowPage;
import io.flotilla.kv.table.RowScan;
import io.flotilla.kv.table.Table;
import io.flotilla.mapreduce.job.InputRange;
import io.flotilla.mapreduce.job.RowBytes;
import io.flotilla.mapreduce.job.TablePlace;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** Reads a range of a table page by page. Each row gives one value: its column's newest one, or its {@link RowBytes}. */
final class TableInput {
  private static final int PAGE_ROWS = 1_000;

  private final Table table;
  private final TablePlace place;
  private final int maxRecordBytes;
  /** The rest of the latest page. A row that exceeds a page has a part on each. */
  private final Deque<Row> parts = new ArrayDeque<>();
  private Optional<RowScan> nextPage;

  /** A row's value, and the name under which the job gets it. */
  record Value(String source, byte[] bytes) {}

  TableInput(InputRange.TableRange range, RecordStore store, int maxRecordBytes) {
    this.place = range.place();
    this.table = store.table(place);
    this.maxRecordBytes = maxRecordBytes;
    RowFilter filter = place.column().map(RowFilter.NEWEST::withColumns)
        .orElse(RowFilter.NEWEST.withVersions(TableLimits.MAX_VERSIONS));
    this.nextPage = Optional.of(
        RowScan.all().withStart(range.firstRow()).withEnd(range.beforeRow()).withFilter(filter).withLimit(PAGE_ROWS));
  }

  Optional<Value> next() throws IOException {
    while (hasPart()) {
      String row = parts.element().name();
      // A filter reads a final * as a wildcard, so it may select more than the column.
      Optional<byte[]> bytes = place.column().isEmpty() ? Optional.of(wholeRow(row))
          : parts.remove().newest(place.column().get()).map(Cell::value);
      if (bytes.isPresent()) {
        return Optional.of(new Value(place.sourceOf(row), bytes.get()));
      }
    }
    return Optional.empty();
  }

  /** Leaves out further cells once the row is too large as a record. Otherwise one row could fill the heap. */
  private byte[] wholeRow(String row) throws IOException {
    RowBytes bytes = new RowBytes(row);
    while (hasPart() && parts.element().name().equals(row)) {
      Row part = parts.remove();
      if (bytes.sizeBytes() <= maxRecordBytes) {
        part.cells().forEach(bytes::add);
      }
    }
    return bytes.toArray();
  }

  private boolean hasPart() throws IOException {
    while (parts.isEmpty() && nextPage.isPresent()) {
      RowPage page = RecordStore.get(table.scan(nextPage.get()));
      parts.addAll(page.rows());
      nextPage = page.cursor().map(nextPage.get()::from);
    }
    return !parts.isEmpty();
  }
}
