package io.flotilla.kv.quota;

import io.flotilla.kv.Decimal;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.row.Mutation;
import io.flotilla.kv.row.StoredColumn;
import io.flotilla.kv.row.StoredColumn.CellVersion;
import io.flotilla.kv.row.TableKeys;
import io.flotilla.kv.row.TableRules;
import io.flotilla.raft.machine.meter.Amount;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What one branch of a write does to the sizes of its keys, if it is applied. A counter is taken to keep its length, because it has
 * at most 20 bytes.
 */
record BranchEffects(List<Effect> effects, boolean hasDeletion) {
  /** {@code after} gets the current value of the key. */
  record Effect(Key key, Function<Optional<byte[]>, Amount> after) {
    Amount differenceTo(Optional<byte[]> current) {
      return after.apply(current).minus(amountOf(key, current));
    }
  }

  /** {@code storedColumns} are some of those that a mutation's row has. */
  static List<BranchEffects> allOf(KvRequest.Write write, List<String> storedColumns) {
    return switch (write) {
      case KvRequest.KeyWrite single -> List.of(ofKeys(List.of(single)));
      case KvRequest.Batch batch -> List.of(ofKeys(batch.operations()), ofKeys(batch.otherwise().orElse(List.of())));
      case KvRequest.MutateRow row -> List.of(ofRow(row, row.mutation().steps(), storedColumns),
          ofRow(row, row.mutation().otherwise().orElse(List.of()), storedColumns));
      case KvRequest.DeleteRange _, KvRequest.DeleteRangeUpTo _, KvRequest.Grant _, KvRequest.KeepAlive _, KvRequest.LeaseWrite _,
          KvRequest.Join _ -> List.of();
    };
  }

  private static Amount amountOf(Key key, Optional<byte[]> value) {
    return value.map(bytes -> amountOf(key, bytes)).orElse(Amount.NONE);
  }

  private static Amount amountOf(Key key, byte[] value) {
    return new Amount((long) key.utf8().length + value.length, 1);
  }

  // Keys

  private static BranchEffects ofKeys(List<KvRequest.Operation> operations) {
    Map<Key, List<KvRequest.KeyWrite>> byKey = new LinkedHashMap<>();
    for (KvRequest.Operation operation : operations) {
      if (operation instanceof KvRequest.KeyWrite write) {
        if (write.condition().equals(KeyGrowth.NEVER)) {
          return new BranchEffects(List.of(), false);
        }
        byKey.computeIfAbsent(write.key(), _ -> new ArrayList<>()).add(write);
      }
    }
    List<Effect> effects = new ArrayList<>();
    byKey.forEach((key, writes) -> effects.add(new Effect(key, current -> amountAfter(writes, amountOf(key, current)))));
    return new BranchEffects(effects, operations.stream().anyMatch(KvRequest.Delete.class::isInstance));
  }

  private static Amount amountAfter(List<KvRequest.KeyWrite> writes, Amount before) {
    Amount amount = before;
    for (KvRequest.KeyWrite write : writes) {
      boolean exists = amount.keys() > 0;
      amount = switch (write) {
        case KvRequest.Put put -> amountOf(put.key(), put.value());
        case KvRequest.Append append -> exists ? amount.plus(new Amount(append.suffix().length, 0)) : amountOf(append.key(), append.suffix());
        case KvRequest.Add add -> exists ? amount : amountOf(add.key(), Decimal.format(add.by()));
        case KvRequest.Delete _ -> Amount.NONE;
      };
    }
    return amount;
  }

  // Rows

  private static BranchEffects ofRow(KvRequest.MutateRow row, List<Mutation.RowStep> steps, List<String> storedColumns) {
    List<String> cleared = storedColumns.stream().filter(column -> steps.stream().anyMatch(step -> clears(step, column))).toList();
    List<Effect> effects = Stream.concat(cleared.stream(), steps.stream().flatMap(BranchEffects::columnOf)).distinct()
        .map(column -> effectOn(row, column, steps)).toList();
    return new BranchEffects(effects, !cleared.isEmpty() || steps.stream().anyMatch(Mutation.DeleteCells.class::isInstance));
  }

  private static boolean clears(Mutation.RowStep step, String column) {
    return step instanceof Mutation.DeleteRow || (step instanceof Mutation.DeleteFamily(var family) && column.startsWith(family + ':'));
  }

  private static Stream<String> columnOf(Mutation.RowStep step) {
    return step instanceof Mutation.DeleteCells delete ? Stream.of(delete.column()) : KeyGrowth.growingColumnOf(step);
  }

  private static Effect effectOn(KvRequest.MutateRow row, String column, List<Mutation.RowStep> steps) {
    Key key = Key.of(TableKeys.ofColumn(row.table(), row.row(), column));
    return new Effect(key, current -> {
      StoredColumn cells = row.rules().live(column, current.map(StoredColumn::decode).orElse(StoredColumn.EMPTY));
      for (Mutation.RowStep step : steps) {
        cells = cellsAfter(step, column, cells, row.rules());
      }
      return cells.isEmpty() ? Amount.NONE : amountOf(key, cells.encode());
    });
  }

  private static StoredColumn cellsAfter(Mutation.RowStep step, String column, StoredColumn cells, TableRules rules) {
    return switch (step) {
      case Mutation.SetCell set when set.column().equals(column) -> added(set, cells, rules);
      case Mutation.IncrementCell increment when increment.column().equals(column) -> {
        byte[] counter = cells.newest().map(CellVersion::value).orElseGet(() -> Decimal.format(increment.by()));
        yield added(new Mutation.SetCell(column, Optional.empty(), counter), cells, rules);
      }
      case Mutation.DeleteCells delete when delete.column().equals(column) -> cells.without(delete.from(), delete.to());
      case Mutation.DeleteFamily _, Mutation.DeleteRow _ -> clears(step, column) ? StoredColumn.EMPTY : cells;
      case Mutation.SetCell _, Mutation.IncrementCell _, Mutation.DeleteCells _ -> cells;
    };
  }

  private static StoredColumn added(Mutation.SetCell set, StoredColumn cells, TableRules rules) {
    long timestamp = set.timestamp().orElseGet(() -> cells.nextTimestamp(rules.nowMicros()));
    return rules.live(set.column(), cells.with(new CellVersion(timestamp, set.value())));
  }
}
