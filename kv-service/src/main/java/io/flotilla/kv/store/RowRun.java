package io.flotilla.kv.store;

import io.flotilla.kv.Change;
import io.flotilla.kv.Decimal;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvAnswer;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.RowMutated;
import io.flotilla.kv.row.Mutation;
import io.flotilla.kv.row.StoredColumn;
import io.flotilla.kv.row.StoredColumn.CellVersion;
import io.flotilla.kv.row.TableKeys;
import io.flotilla.kv.row.TableLimits;
import io.flotilla.kv.row.TableRules;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Executes one mutation of a row: completely or not at all, even if it throws. It reads one column at a time. */
final class RowRun {
  /** Lower levels accept cells that have expired, and examine any number of bytes. Their logs must keep their effect. */
  private static final int STRICT_LEVEL = 3;

  private final Records records;
  private final Mutation mutation;
  private final TableRules rules;
  private final String rowKey;
  private final long maxValueBytes;
  private final boolean isStrict;
  private final long maxExaminedBytes;
  private final List<RowMutated.StepResult> results = new ArrayList<>();
  private final Set<Key> changed = new HashSet<>();
  private final Set<Key> examined = new HashSet<>();
  private long changedKeyBytes;
  private long examinedBytes;
  private int deletedColumns;

  RowRun(Records records, KvRequest.MutateRow request, long maxValueBytes, long maxWorkBytes, int level) {
    this.records = records;
    this.mutation = request.mutation();
    this.rules = request.rules();
    this.rowKey = TableKeys.ofRow(request.table(), request.row());
    this.maxValueBytes = maxValueBytes;
    this.isStrict = level >= STRICT_LEVEL;
    this.maxExaminedBytes = isStrict ? Math.max(maxWorkBytes, maxValueBytes) : Long.MAX_VALUE;
  }

  KvAnswer execute() {
    for (int i = 0; i < mutation.checks().size(); i++) {
      if (!holds(mutation.checks().get(i))) {
        return mutation.otherwise().isPresent() ? applyAll(false, mutation.otherwise().get())
            : new KvReply.CheckFailed(i, 0, 0);
      }
      Optional<KvReply> refusal = exceededLimit();
      if (refusal.isPresent()) {
        return refusal.get();
      }
    }
    return applyAll(true, mutation.steps());
  }

  private boolean holds(Mutation.ColumnCheck check) {
    Optional<CellVersion> newest = live(check.column()).newest();
    return switch (check) {
      case Mutation.ColumnEquals(_, var value) -> newest.isPresent() && Arrays.equals(newest.get().value(), value);
      case Mutation.ColumnExists(_, var exists) -> newest.isPresent() == exists;
    };
  }

  private KvAnswer applyAll(boolean checksHeld, List<Mutation.RowStep> steps) {
    try {
      for (Mutation.RowStep step : steps) {
        Optional<KvReply> refusal = apply(step).or(this::exceededLimit);
        if (refusal.isPresent()) {
          return refusal.get();
        }
      }
      records.publish(Change.Reason.REQUESTED);
      return new RowMutated(checksHeld, results);
    } finally {
      records.undo(); // Does nothing once the writes are published.
    }
  }

  /** Watchers get all changes of a mutation in one message, and the group waits while columns are read from the disk. */
  private Optional<KvReply> exceededLimit() {
    if (examinedBytes > maxExaminedBytes) {
      return Optional.of(new KvReply.TooLarge(examinedBytes, maxExaminedBytes));
    }
    if (records.unpublishedBytes() > maxValueBytes) {
      return Optional.of(new KvReply.TooLarge(records.unpublishedBytes(), maxValueBytes));
    }
    if (deletedColumns > TableLimits.MAX_DELETED_COLUMNS) {
      return Optional.of(new KvReply.TooLarge(deletedColumns, TableLimits.MAX_DELETED_COLUMNS));
    }
    return changedKeyBytes > TableLimits.MAX_CHANGED_KEY_BYTES
        ? Optional.of(new KvReply.TooLarge(changedKeyBytes, TableLimits.MAX_CHANGED_KEY_BYTES)) : Optional.empty();
  }

  /** Adds the step's result, or returns its refusal. */
  private Optional<KvReply> apply(Mutation.RowStep step) {
    switch (step) {
      case Mutation.SetCell set when isStrict && hasExpired(set) -> {
        return Optional.of(new KvReply.Invalid("the column '" + set.column() + "': the timestamp " + set.timestamp().get()
            + " is older than the family's maxAge allows; a timestamp must be in microseconds since 1970"));
      }
      case Mutation.SetCell set -> set(set);
      case Mutation.IncrementCell(var column, var by) -> {
        return increment(column, by);
      }
      case Mutation.DeleteCells(var column, var from, var to) -> onDeleted(deleteCells(column, from, to));
      case Mutation.DeleteFamily(var family) -> onDeleted(deleteColumns(family + ':'));
      case Mutation.DeleteRow _ -> onDeleted(deleteColumns(""));
    }
    return Optional.empty();
  }

  /** No read would find such a cell. The usual cause is a timestamp in milliseconds. */
  private boolean hasExpired(Mutation.SetCell set) {
    return set.timestamp().map(timestamp -> StoredColumn.EMPTY.with(new CellVersion(timestamp, set.value())))
        .filter(alone -> rules.live(set.column(), alone).isEmpty()).isPresent();
  }

  private void set(Mutation.SetCell set) {
    StoredColumn before = live(set.column());
    long timestamp = set.timestamp().orElseGet(() -> before.nextTimestamp(rules.nowMicros()));
    write(set.column(), before.with(new CellVersion(timestamp, set.value())));
    results.add(new RowMutated.StepResult(Optional.of(timestamp), Optional.empty(), false));
  }

  private Optional<KvReply> increment(String column, long by) {
    StoredColumn before = live(column);
    OptionalLong number = before.newest().map(newest -> Decimal.parse(newest.value())).orElse(OptionalLong.of(0));
    if (number.isEmpty()) {
      return conflict(column, "must have a whole decimal number of 64 bits");
    }
    long sum = number.getAsLong() + by;
    boolean overflows = (sum < number.getAsLong()) != (by < 0);
    if (overflows) {
      return conflict(column, "has " + number.getAsLong() + ", and adding " + by + " would exceed 64 bits");
    }
    long timestamp = before.nextTimestamp(rules.nowMicros());
    write(column, before.with(new CellVersion(timestamp, Decimal.format(sum))));
    results.add(new RowMutated.StepResult(Optional.of(timestamp), Optional.of(sum), false));
    return Optional.empty();
  }

  private static Optional<KvReply> conflict(String column, String detail) {
    return Optional.of(new KvReply.Conflict("the column '" + column + "' " + detail));
  }

  private void onDeleted(boolean hadCells) {
    results.add(new RowMutated.StepResult(Optional.empty(), Optional.empty(), hadCells));
  }

  /** Garbage goes first. Otherwise the deletion of a newer version would bring it back. */
  private boolean deleteCells(String column, long from, long to) {
    StoredColumn stored = stored(column);
    StoredColumn before = rules.live(column, stored);
    StoredColumn after = before.without(from, to);
    if (after.size() < stored.size()) {
      write(column, after);
    }
    return after.size() < before.size();
  }

  private boolean deleteColumns(String prefix) {
    List<Key> keys = new ArrayList<>();
    boolean[] hadCells = {false};
    records.store().scan(Spans.ofPrefix(rowKey + prefix), (bytes, record) -> {
      Key key = new Key(bytes);
      keys.add(key);
      hadCells[0] = hadCells[0] || hasCells(key, record);
      deletedColumns++;
      examine(key, record);
      count(key);
      return exceededLimit().isEmpty();
    });
    if (exceededLimit().isEmpty()) {
      keys.forEach(this::delete);
    }
    return hadCells[0];
  }

  private boolean hasCells(Key key, Versioned record) {
    return TableKeys.placeOf(key.toString())
        .filter(place -> !rules.live(place.column(), StoredColumn.decode(record.value())).isEmpty()).isPresent();
  }

  private StoredColumn stored(String column) {
    Key key = Key.of(rowKey + column);
    Versioned record = records.of(key);
    examine(key, record);
    return StoredColumn.decode(record.value());
  }

  private void examine(Key key, Versioned record) {
    examinedBytes += examined.add(key) ? record.value().length : 0;
  }

  private StoredColumn live(String column) {
    return rules.live(column, stored(column));
  }

  /** Stores the versions that are not garbage. {@link #exceededLimit} checks their size. */
  private void write(String column, StoredColumn versions) {
    Key key = Key.of(rowKey + column);
    StoredColumn kept = rules.live(column, versions);
    count(key);
    if (kept.isEmpty()) {
      delete(key);
    } else {
      records.apply(new KvRequest.Put(key, kept.encode(), KvRequest.Condition.ALWAYS), Optional.empty(), Long.MAX_VALUE);
    }
  }

  private void delete(Key key) {
    records.apply(new KvRequest.Delete(key, KvRequest.Condition.ALWAYS), Optional.empty(), Long.MAX_VALUE);
  }

  private void count(Key key) {
    changedKeyBytes += changed.add(key) ? key.utf8().length : 0;
  }
}
