package io.flotilla.kv.table;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.RangeDeleted;
import io.flotilla.kv.row.StoredTable;
import io.flotilla.kv.row.TableKeys;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Drops one incarnation of a table. The definition goes last, so any client can continue a drop that was interrupted.
 * Another client may then create a new table with this name, which no step of this drop may touch.
 */
record Drop(String name, long incarnation, KvClient client, Definitions definitions, TableTime time) {
  /** The caches expire in the first half, and the writes that have used them end in the second. */
  private static final Duration GRACE = Definitions.CACHE_TIME.multipliedBy(2);

  CompletionStage<Void> start() {
    return unlessGone(definition -> definition.isDropping() ? finish()
        : definitions.replace(name, Optional.of(definition), new StoredTable.DroppingTable(definition.table().families()))
            .thenCompose(written -> written.isPresent() ? finish() : start()));
  }

  private CompletionStage<Void> unlessGone(Function<Definition, CompletionStage<Void>> step) {
    return definitions.read(name).thenCompose(found -> found.filter(it -> it.incarnation() == incarnation).map(step)
        .orElseGet(() -> CompletableFuture.completedFuture(null)));
  }

  /** The table has changed by now, so no failure may say that the drop was not applied. */
  private CompletionStage<Void> finish() {
    return time.after(GRACE).thenCompose(_ -> deleteRows(rows())).exceptionally(failure -> {
      throw TableException.unfinishedDrop(name, failure);
    });
  }

  /** All keys with the prefix, except the definition. */
  private KeyRange rows() {
    String prefix = TableKeys.ofTable(name);
    return new KeyRange(KeyRange.only(prefix).end(), KeyRange.prefix(prefix).end());
  }

  /** Reads the revision before the definition. So all rows of a later table are newer than that revision. */
  private CompletionStage<Void> deleteRows(KeyRange rest) {
    return client.execute(new KvRequest.GetRevision(rest, Optional.empty()))
        .thenApply(reply -> TableException.expect(KvReply.AtRevision.class, reply))
        .thenCompose(first -> unlessGone(_ -> deletePage(first).thenCompose(page -> {
          String next = page.rest().map(KeyRange::start).orElse(first.range().end());
          return next.equals(rest.end()) ? unlessGone(this::deleteDefinition) : deleteRows(new KeyRange(next, rest.end()));
        })));
  }

  private CompletionStage<RangeDeleted> deletePage(KvReply.AtRevision first) {
    KvRequest.DeleteRange page = new KvRequest.DeleteRange(first.range(), KvLimits.MAX_DELETED_KEYS);
    return client.ask(new KvRequest.DeleteRangeUpTo(page, first.revision()))
        .thenApply(answer -> TableException.expect(RangeDeleted.class, answer));
  }

  private CompletionStage<Void> deleteDefinition(Definition dropping) {
    KvRequest.Condition unchanged = new KvRequest.Condition.RevisionIs(dropping.revision());
    return client.execute(new KvRequest.Delete(Definitions.keyOf(name), unchanged)).thenAccept(reply -> {
      if (!(reply instanceof KvReply.Deleted || reply instanceof KvReply.ConditionFailed)) {
        throw TableException.of(reply);
      }
    });
  }
}
