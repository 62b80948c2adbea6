package io.flotilla.kv.table;

import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.row.Family;
import io.flotilla.kv.row.StoredTable;
import io.flotilla.kv.row.TableLimits;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/** One call of {@link Catalog#define}. It begins again if another client writes the definition first. */
record Creation(String name, Map<String, UnaryOperator<Family>> changes, OptionalLong revision, KvClient client,
    Definitions definitions, TableTime time) {
  private static final Family NEW_FAMILY = Family.keeping(1);

  CompletionStage<Catalog.Defined> start() {
    var firstKey = new KvRequest.Scan(Definitions.keyOf(name).utf8(), Optional.empty(), Optional.empty(), 1, Optional.empty(),
        KvRequest.Consistency.LINEARIZABLE);
    return client.execute(firstKey).thenCompose(reply -> {
      if (TableException.expect(KvReply.Scanned.class, reply).items().isEmpty()) {
        return write(Optional.empty(), new StoredTable.ActiveTable(changed(Map.of()), time.clock().millis()));
      }
      return definitions.read(name).thenCompose(found -> change(found.orElseThrow(() -> conflict(
          "the table '%s' needs the prefix %s, which has other keys".formatted(name, Definitions.keyOf(name))))));
    });
  }

  private CompletionStage<Catalog.Defined> change(Definition former) {
    if (!(former.table() instanceof StoredTable.ActiveTable(var before, var sweptMillis))) {
      throw TableException.dropping(name);
    }
    SortedMap<String, Family> after = changed(before);
    if (after.equals(before)) {
      return CompletableFuture.completedFuture(new Catalog.Defined(former, false));
    }
    if (after.size() > TableLimits.MAX_FAMILIES) {
      throw conflict("the table '%s' would have %d families: must have at most %d"
          .formatted(name, after.size(), TableLimits.MAX_FAMILIES));
    }
    return write(Optional.of(former), new StoredTable.ActiveTable(after, sweptMillis));
  }

  private SortedMap<String, Family> changed(Map<String, Family> before) {
    SortedMap<String, Family> after = new TreeMap<>(before);
    changes.forEach((family, change) -> after.put(family, change.apply(before.getOrDefault(family, NEW_FAMILY))));
    return after;
  }

  private CompletionStage<Catalog.Defined> write(Optional<Definition> former, StoredTable next) {
    long current = former.map(Definition::revision).orElse(0L);
    if (revision.orElse(current) != current) {
      throw TableException.changedMeanwhile(name, current, revision.getAsLong());
    }
    return definitions.replace(name, former, next).thenCompose(written -> {
      if (written.isEmpty()) {
        return start();
      }
      Catalog.Defined defined = new Catalog.Defined(written.get(), former.isEmpty());
      return defined.isNew() ? CompletableFuture.completedFuture(defined)
          : time.after(Definitions.CACHE_TIME).thenApply(_ -> defined);
    });
  }

  private static TableException conflict(String detail) {
    return TableException.of(new KvReply.Conflict(detail));
  }
}
