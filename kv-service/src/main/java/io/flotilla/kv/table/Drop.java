package io.flotilla.kv.table;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.RangeDeleted;
import io.flotilla.kv.row.StoredTable;
import io.flotilla.kv.row.TableKeys;
import io.flotilla.kv.table.Definitions.Definition;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Drops one table. The definition goes last, so any client can continue a drop that was interrupted. */
record Drop(String name, KvClient client, Definitions definitions, TableTime time) {
  /** The caches expire in the first half, and the writes that have used them end in the second. */
  private static final Duration GRACE = Definitions.CACHE_TIME.multipliedBy(2);

  CompletionStage<Void> start() {
    return definitions.read(name).thenCompose(found -> {
      Definition definition = found.orElseThrow(() -> TableException.unknown(name));
      if (definition.isDropping()) {
        return finish();
      }
      return definitions.replace(name, found, new StoredTable.DroppingTable(definition.table().families()))
          .thenCompose(isWritten -> isWritten ? finish() : start());
    });
  }

  /** The table has changed by now, so no failure may say that the drop was not applied. */
  private CompletionStage<Void> finish() {
    return definitions.read(name)
        .thenCompose(found -> found.filter(Definition::isDropping)
            .map(dropping -> time.after(GRACE).thenCompose(_ -> delete(dropping, Optional.of(rows()))))
            .orElseGet(() -> CompletableFuture.completedFuture(null)))
        .exceptionally(failure -> {
          throw TableException.unfinishedDrop(name, failure);
        });
  }

  /** All keys with the prefix, except the definition. */
  private KeyRange rows() {
    String prefix = TableKeys.ofTable(name);
    return new KeyRange(KeyRange.only(prefix).end(), KeyRange.prefix(prefix).end());
  }

  /** Stops if another client has finished the drop. Otherwise it could delete the rows of a new table with this name. */
  private CompletionStage<Void> delete(Definition dropping, Optional<KeyRange> rest) {
    return definitions.read(name).thenCompose(found -> {
      if (found.filter(current -> current.revision() == dropping.revision()).isEmpty()) {
        return CompletableFuture.completedFuture(null);
      }
      return rest.isEmpty() ? deleteDefinition(dropping)
          : client.ask(new KvRequest.DeleteRange(rest.get(), KvLimits.MAX_DELETED_KEYS))
              .thenCompose(answer -> delete(dropping, TableException.expect(RangeDeleted.class, answer).rest()));
    });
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
