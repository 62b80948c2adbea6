package io.flotilla.kv.table;

import io.flotilla.kv.KvAnswer;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvRequest.Consistency;
import io.flotilla.kv.RowMutated;
import io.flotilla.kv.RowsRead;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.row.Mutation;
import io.flotilla.kv.row.RowFilter;
import io.flotilla.kv.row.TableNames;
import io.flotilla.kv.row.TableRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The rows of one table. Results and failures are as in {@link Tables}. Thread-safe. */
public final class Table {
  private final String name;
  private final KvClient client;
  private final Definitions definitions;

  Table(String name, KvClient client, Definitions definitions) {
    this.name = name;
    this.client = client;
    this.definitions = definitions;
  }

  public String name() {
    return name;
  }

  // Writes

  /** Applies the steps atomically, and at most once. */
  public CompletableFuture<Mutated> mutate(String row, Mutation.RowStep... steps) {
    return mutate(row, Mutation.of(steps));
  }

  /** Applies the mutation atomically, and at most once. A check that does not hold is a result, and no failure. */
  public CompletableFuture<Mutated> mutate(String row, Mutation mutation) {
    return mutate(row, mutation, client::ask);
  }

  /** The same in the caller's own session, see {@link KvClient#execute(KvRequest.Write, SessionStamp)}. */
  public CompletableFuture<Mutated> mutate(String row, Mutation mutation, SessionStamp stamp) {
    return mutate(row, mutation, write -> client.ask(write, stamp));
  }

  private CompletableFuture<Mutated> mutate(String row, Mutation mutation,
      Function<KvRequest.Write, CompletionStage<KvAnswer>> writer) {
    TableNames.checkRow(row);
    return rules(new NamedFamilies(mutation), Consistency.LINEARIZABLE)
        .thenCompose(rules -> writer.apply(new KvRequest.MutateRow(name, row, mutation, rules)))
        .thenApply(Table::outcomeOf).toCompletableFuture();
  }

  private static Mutated outcomeOf(KvAnswer answer) {
    return switch (answer) {
      case RowMutated(var checksHeld, var results) ->
          new Mutated(checksHeld, results.stream().map(Table::resultOf).toList(), OptionalInt.empty());
      case KvReply.CheckFailed failed -> new Mutated(false, List.of(), OptionalInt.of(failed.index()));
      case KvReply.TooLarge large -> throw TableException.tooLarge(large);
      case KvReply.Written _, KvReply.Deleted _, KvReply.Found _, KvReply.BatchApplied _ -> throw TableException.of(
          new KvReply.Invalid("the session has used this sequence number for another kind of write"));
      default -> throw TableException.of(KvAnswer.toReply(answer));
    };
  }

  private static Mutated.Result resultOf(RowMutated.StepResult result) {
    return new Mutated.Result(result.timestamp().map(OptionalLong::of).orElse(OptionalLong.empty()),
        result.number().map(OptionalLong::of).orElse(OptionalLong.empty()), result.deleted());
  }

  // Reads

  /** The newest version of each column. Empty if the row has no cell. */
  public CompletableFuture<Optional<Row>> read(String row) {
    return read(row, RowFilter.NEWEST);
  }

  /** All cells that the filter selects. They are read at one moment, unless they exceed a page. */
  public CompletableFuture<Optional<Row>> read(String row, RowFilter filter) {
    return collect(RowScan.row(row).withFilter(filter), new ArrayList<>())
        .thenApply(cells -> cells.isEmpty() ? Optional.empty() : Optional.of(new Row(row, cells)));
  }

  private CompletableFuture<List<Cell>> collect(RowScan scan, List<Cell> cells) {
    return scan(scan).thenCompose(page -> {
      page.rows().forEach(part -> cells.addAll(part.cells()));
      return page.cursor().map(cursor -> collect(scan.from(cursor), cells))
          .orElseGet(() -> CompletableFuture.completedFuture(cells));
    });
  }

  /** Reads one page. For the next one, pass its cursor to {@link RowScan#from}. */
  public CompletableFuture<RowPage> scan(RowScan scan) {
    return readRows(scan, false)
        .thenApply(page -> new RowPage(page.rows().stream().map(Table::rowOf).toList(), page.cursor()));
  }

  CompletableFuture<RowsRead> readRows(RowScan scan, boolean findsGarbage) {
    KvRequest.Scan keys = scan.in(name);
    return rules(new NamedFamilies(scan.filter()), keys.consistency())
        .thenCompose(rules -> client.ask(new KvRequest.ReadRows(keys, scan.filter(), rules, findsGarbage)))
        .thenApply(answer -> TableException.expect(RowsRead.class, answer)).toCompletableFuture();
  }

  private static Row rowOf(RowsRead.FoundRow found) {
    return new Row(found.name(), found.columns().stream().flatMap(column -> column.cells().versions().stream()
        .map(version -> new Cell(column.name(), version.timestamp(), version.value()))).toList());
  }

  private CompletionStage<TableRules> rules(NamedFamilies families, Consistency consistency) {
    return definitions.rules(name, families.names(), consistency).thenApply(all -> families.select(name, all));
  }
}
