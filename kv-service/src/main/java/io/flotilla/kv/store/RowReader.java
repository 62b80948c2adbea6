package io.flotilla.kv.store;

import io.flotilla.kv.Key;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.RowsRead;
import io.flotilla.kv.ScanCursor;
import io.flotilla.kv.row.Mutation;
import io.flotilla.kv.row.RowFilter;
import io.flotilla.kv.row.StoredColumn;
import io.flotilla.kv.row.TableKeys;
import io.flotilla.raft.machine.layers.Span;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Answers one {@link KvRequest.ReadRows}. A page ends between rows, so each row is read at one moment. Only a row that
 * alone exceeds a page continues on the next one.
 */
final class RowReader {
  private static final int MAX_EXAMINED_COLUMNS = 10_000;
  /** After this many unwanted columns of a row, a jump is cheaper than a walk. */
  private static final int MAX_SKIPPED_COLUMNS = 16;
  /** About what a timestamp and the syntax around a cell need in an answer. */
  private static final int CELL_OVERHEAD_BYTES = 16;

  /** The row that is being read. */
  private static final class OpenRow {
    private final String name;
    private final String key;
    private final boolean isFirstOfPage;
    private final List<RowsRead.FoundColumn> columns = new ArrayList<>();
    private boolean isWanted;
    private int skippedColumns;

    OpenRow(TableKeys.Place place, boolean isFirstOfPage) {
      this.name = place.row();
      this.key = TableKeys.ofRow(place.table(), place.row());
      this.isFirstOfPage = isFirstOfPage;
    }
  }

  private final Store store;
  private final KvRequest.ReadRows request;
  private final RowFilter filter;
  private final List<RowsRead.FoundRow> rows = new ArrayList<>();
  private Optional<OpenRow> open = Optional.empty();
  private Optional<byte[]> nextPage;
  private Optional<byte[]> jump;
  private long answerBytes;
  private int examinedColumns;
  private long examinedBytes;

  RowReader(Store store, KvRequest.ReadRows request) {
    this.store = store;
    this.request = request;
    filter = request.filter();
    jump = Optional.of(request.firstKey());
    // If nothing else ends the page, the scan continues in the group that serves the next keys.
    nextPage = store.ranges.servedUntil(request.firstKey()).filter(request.scan()::reaches);
  }

  RowsRead read() {
    Span served = new Span(request.firstKey(), nextPage.orElse(Spans.covering(request.scan()).end()));
    while (jump.isPresent()) {
      byte[] from = jump.get();
      jump = Optional.empty();
      store.records.store().scan(served.from(from), this::offer);
    }
    closeRow();
    return new RowsRead(rows, nextPage.map(ScanCursor::of));
  }

  /** Returns whether the following record is wanted. */
  private boolean offer(byte[] key, Versioned record) {
    String text = new Key(key).toString();
    if (open.isPresent() && !text.startsWith(open.get().key)) {
      closeRow();
    }
    boolean isExhausted = examinedColumns >= MAX_EXAMINED_COLUMNS || examinedBytes >= store.maxWorkBytes();
    if (isExhausted || rows.size() == request.scan().limit()) {
      return endPageAt(key);
    }
    Optional<TableKeys.Place> place = TableKeys.placeOf(text).filter(_ -> Arrays.equals(Ranges.utf8(text), key));
    if (place.isPresent() && open.isEmpty()) {
      openRow(place.get());
    }
    examinedColumns++;
    examinedBytes += record.value().length;
    return place.isEmpty() || offer(open.get(), place.get().column(), key, record);
  }

  private boolean offer(OpenRow row, String column, byte[] key, Versioned record) {
    if (!row.isWanted || !filter.selects(column)) {
      return ++row.skippedColumns < MAX_SKIPPED_COLUMNS || jumpAfter(row, key);
    }
    row.skippedColumns = 0;
    Optional<StoredColumn> cells = cellsOf(column, StoredColumn.decode(record.value()));
    if (cells.isEmpty()) {
      return true;
    }
    answerBytes += key.length + cells.get().versions().stream()
        .mapToLong(version -> version.value().length + column.length() + CELL_OVERHEAD_BYTES).sum();
    boolean isPageEmpty = row.isFirstOfPage && row.columns.isEmpty();
    if (answerBytes > KvLimits.MAX_PAGE_BYTES && !isPageEmpty) {
      return endPageAt(key);
    }
    return row.columns.add(new RowsRead.FoundColumn(column, cells.get()));
  }

  /** Empty if the page leaves the column out. */
  private Optional<StoredColumn> cellsOf(String column, StoredColumn stored) {
    StoredColumn live = request.rules().live(column, stored);
    return request.findsGarbage() ? Optional.of(StoredColumn.EMPTY).filter(_ -> live.size() < stored.size())
        : Optional.of(live.within(filter.from(), filter.to(), filter.versions())).filter(cells -> !cells.isEmpty());
  }

  private void openRow(TableKeys.Place place) {
    OpenRow row = new OpenRow(place, examinedColumns == 0);
    row.isWanted = filter.where().map(where -> holds(row, where)).orElse(true);
    open = Optional.of(row);
  }

  private boolean holds(OpenRow row, Mutation.ColumnEquals where) {
    byte[] value = store.records.of(Key.of(row.key + where.column())).value();
    examinedBytes += value.length;
    return request.rules().live(where.column(), StoredColumn.decode(value)).newest()
        .filter(newest -> Arrays.equals(newest.value(), where.value())).isPresent();
  }

  private void closeRow() {
    open.filter(row -> !row.columns.isEmpty()).ifPresent(row -> rows.add(new RowsRead.FoundRow(row.name, row.columns)));
    open = Optional.empty();
  }

  /** Continues at the row's next column that may be wanted. So a few columns of a very wide row fit into one page. */
  private boolean jumpAfter(OpenRow row, byte[] key) {
    row.skippedColumns = 0;
    byte[] after = Span.only(key).end();
    jump = Optional.of(filter.stems().stream().filter(_ -> row.isWanted)
        .map(stem -> Spans.ofPrefix(row.key + stem).from(after)).filter(rest -> !rest.isEmpty())
        .min(Span.BY_START).map(Span::start).orElse(Spans.ofPrefix(row.key).end()));
    return false;
  }

  /** A row that did not have the whole page for itself begins again on the next one. */
  private boolean endPageAt(byte[] key) {
    Optional<OpenRow> postponed = open.filter(row -> !row.isFirstOfPage);
    nextPage = Optional.of(postponed.map(row -> Ranges.utf8(row.key)).orElse(key));
    open = open.filter(row -> row.isFirstOfPage);
    return false;
  }
}
