package io.flotilla.kv.table;

import io.flotilla.kv.KvReply;
import io.flotilla.kv.RowsRead;
import io.flotilla.kv.row.Mutation;
import io.flotilla.kv.row.TableLimits;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Drops the garbage of one table. A read finds the columns that have some, and only these are written. */
final class Sweep {
  /** The rows of a page are written at the same time. */
  private static final RowScan ALL_ROWS = RowScan.all().withLimit(32);

  private final Table table;
  private final CompletableFuture<Void> result = new CompletableFuture<>();

  Sweep(Table table) {
    this.table = table;
  }

  CompletableFuture<Void> start() {
    sweep(ALL_ROWS);
    return result;
  }

  /** The pages' futures are not composed. Otherwise all of them would stay in the heap until the end. */
  private void sweep(RowScan scan) {
    CompletableFuture<Boolean> _ = table.readRows(scan, true).thenCompose(this::clean)
        .thenAccept(page -> page.cursor().map(scan::from).ifPresentOrElse(this::sweep, () -> result.complete(null)))
        .handle((_, failure) -> failure != null && result.completeExceptionally(failure));
  }

  private CompletableFuture<RowsRead> clean(RowsRead page) {
    return CompletableFuture.allOf(page.rows().stream().map(this::clean).toArray(CompletableFuture<?>[]::new))
        .thenApply(_ -> page);
  }

  /** The deletion of no versions is a write, so it drops the column's garbage. */
  private CompletableFuture<Mutated> clean(RowsRead.FoundRow row) {
    return clean(row.name(), row.columns().stream().map(column -> Mutation.delete(column.name(), 0, 0)).toList());
  }

  private CompletableFuture<Mutated> clean(String row, List<Mutation.RowStep> steps) {
    if (steps.size() > TableLimits.MAX_STEPS) {
      return cleanInHalves(row, steps);
    }
    return table.mutate(row, Mutation.of(steps)).exceptionallyCompose(failure ->
        steps.size() > 1 && isTooLarge(failure) ? cleanInHalves(row, steps) : CompletableFuture.failedFuture(failure));
  }

  private static boolean isTooLarge(Throwable failure) {
    return failure.getCause() instanceof TableException refusal && refusal.reply() instanceof KvReply.TooLarge;
  }

  private CompletableFuture<Mutated> cleanInHalves(String row, List<Mutation.RowStep> steps) {
    int half = steps.size() / 2;
    return clean(row, steps.subList(0, half)).thenCompose(_ -> clean(row, steps.subList(half, steps.size())));
  }
}
