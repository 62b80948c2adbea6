package io.flotilla.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.cli.common.ProgressDisplay;
import io.flotilla.cli.common.Retries;
import io.flotilla.kv.Key;
import io.flotilla.kv.row.StoredColumn;
import io.flotilla.kv.row.TableKeys;
import io.flotilla.kv.row.TableLimits;
import io.flotilla.kv.row.TableRules;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Progress;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Works out what each column of an import will hold, together with its stored versions, and refuses the import if the
 * cluster would refuse a write. It divides each row into as few mutations as the cluster's limits allow, and changes nothing.
 */
final class MutationPlan {
  /** In microseconds, this is in 1973. In seconds or milliseconds, any real time is below it. */
  private static final long EARLIEST_REAL_TIMESTAMP = 100_000_000_000_000L;
  /** More than a stored version needs in addition to its value. */
  private static final int VERSION_BYTES = 32;

  private final RemoteTable table;
  private final RemoteStore store;
  private final Room room;
  private final SizeLimit values;
  private final SizeLimit bodies;
  private final Spool mutations;
  private final List<Cell> open = new ArrayList<>();
  private String openRow = "";
  private String openPlace = "";
  /** An upper bound for the keys and values that the open mutation carries, examines or writes. */
  private long openBytes;
  private long openBodyBytes = RemoteTable.emptyBodyBytes();
  private long rows;
  private long agedCells;

  /** Each mutation becomes an entry of the spool, with its row as the key and its cells as the value. */
  MutationPlan(RemoteTable table, Retries nodes, Spool mutations) throws IOException {
    this.table = table;
    this.mutations = mutations;
    store = new RemoteStore(nodes);
    Key definition = Key.of(TableKeys.ofTable(table.name()));
    if (store.writablePrefixes().stream().noneMatch(definition.toString()::startsWith)) {
      throw new CommandFailedException("your user has no permission to write the table %s, so nothing was imported".formatted(table.name()));
    }
    room = new Room(nodes);
    values = store.valueLimit(definition);
    bodies = store.bodyLimit(definition);
  }

  /** Each entry has the key of a column, and the file's cells for it. The columns of a row must be adjacent. */
  void addAll(Spool columns, PrintWriter err) throws IOException {
    try (ProgressDisplay progress = new ProgressDisplay(err, "checking", Progress.Unit.KEYS, columns.count())) {
      for (Spool.Cursor entries = columns.read(); entries.hasNext();) {
        List<Entry> batch = entries.nextBatch();
        store.readAll(batch, this::addColumn);
        progress.advance(batch.size());
      }
    }
    endMutation();
  }

  long rows() {
    return rows;
  }

  long agedCells() {
    return agedCells;
  }

  private void addColumn(Entry column, Optional<byte[]> stored) throws IOException {
    TableRules rules = table.rulesAfter(Duration.ZERO);
    List<Cell> cells = liveCellsOf(column, rules);
    if (cells.isEmpty()) {
      return;
    }
    String name = cells.getFirst().column();
    byte[] before = stored.orElse(new byte[0]);
    StoredColumn versions = rules.live(name, StoredColumn.decode(before));
    long bytes = before.length;
    beginRowOf(column);
    for (Cell cell : cells) {
      long timestamp = cell.timestamp().orElse(versions.nextTimestamp(rules.nowMicros()));
      versions = rules.live(name, versions.with(new StoredColumn.CellVersion(timestamp, cell.value())));
      long formerBytes = bytes;
      bytes = versions.encode().length;
      if (!values.allows(bytes)) {
        throw column.refused("%s would have %s bytes with its versions: %s".formatted(column.describe(), bytes, values.rule()));
      }
      addCell(column, cell, Math.max(formerBytes, bytes));
    }
    room.book(column, stored, bytes);
  }

  private List<Cell> liveCellsOf(Entry column, TableRules rules) throws IOException {
    List<Cell> live = new ArrayList<>();
    for (Cell cell : Cell.decode(column.value())) {
      if (!RemoteTable.isAged(cell, rules)) {
        live.add(cell);
      } else if (cell.timestamp().orElseThrow() >= EARLIEST_REAL_TIMESTAMP) {
        agedCells++;
      } else {
        throw column.refused("%s has the timestamp %s, which is older than maxAge allows: must be in microseconds since 1970"
            .formatted(column.describe(), cell.timestamp().get()));
      }
    }
    return live;
  }

  private void beginRowOf(Entry column) throws IOException {
    String row = TableKeys.placeOf(column.key().toString()).orElseThrow().row();
    if (!row.equals(openRow)) {
      endMutation();
      openRow = row;
      rows++;
    }
  }

  /** {@code columnBytes} is the larger of the column's sizes before and after this cell. */
  private void addCell(Entry column, Cell cell, long columnBytes) throws IOException {
    long bodyBytes = RemoteTable.bodyBytesOf(cell);
    throwUnlessBodyFits(column, RemoteTable.emptyBodyBytes() + bodyBytes);
    long asFirst = column.key().utf8().length + Math.max(columnBytes, cell.value().length);
    long asNext = column.key().utf8().length + VERSION_BYTES + (long) cell.value().length;
    long bytes = !open.isEmpty() && open.getLast().column().equals(cell.column()) ? asNext : asFirst;
    if (!open.isEmpty() && !hasRoomFor(bytes, bodyBytes)) {
      endMutation();
    }
    if (open.isEmpty()) {
      openPlace = column.place();
    }
    openBytes += open.isEmpty() ? asFirst : bytes;
    openBodyBytes += bodyBytes;
    open.add(cell);
  }

  private void throwUnlessBodyFits(Entry column, long bytes) throws IOException {
    if (!bodies.allows(bytes)) {
      throw column.refused("%s needs a request of %s bytes: %s".formatted(column.describe(), bytes, bodies.rule()));
    }
  }

  private boolean hasRoomFor(long bytes, long bodyBytes) throws IOException {
    boolean isSmall = open.size() < TableLimits.MAX_STEPS && openBytes + bytes <= TableLimits.MAX_CHANGED_KEY_BYTES;
    return isSmall && values.allows(openBytes + bytes) && bodies.allows(openBodyBytes + bodyBytes);
  }

  private void endMutation() throws IOException {
    if (!open.isEmpty()) {
      mutations.add(new Entry(openPlace, new Key(openRow.getBytes(UTF_8)), Cell.encode(open)));
      open.clear();
      openBytes = 0;
      openBodyBytes = RemoteTable.emptyBodyBytes();
    }
  }
}
