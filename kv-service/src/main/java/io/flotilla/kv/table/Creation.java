package io.flotilla.kv.table;

import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.RowsRead;
import io.flotilla.kv.row.Family;
import io.flotilla.kv.row.RowFilter;
import io.flotilla.kv.row.StoredTable;
import io.flotilla.kv.row.TableRules;
import io.flotilla.kv.table.Definitions.Definition;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Creates a table, or changes its families. It begins again if another client writes the definition first. */
record Creation(String name, SortedMap<String, Family> families, KvClient client, Definitions definitions, TableTime time) {
  /** Returns whether the table is new. */
  CompletionStage<Boolean> start() {
    // The definition is an ordinary key, which a group at level 1 would accept. But it refuses a read of rows.
    KvRequest probe = new KvRequest.ReadRows(firstKey(), RowFilter.NEWEST, new TableRules(families, 0), true);
    return client.ask(probe).thenApply(answer -> TableException.expect(RowsRead.class, answer)).thenCompose(_ -> define());
  }

  private KvRequest.Scan firstKey() {
    return new KvRequest.Scan(Definitions.keyOf(name).utf8(), Optional.empty(), Optional.empty(), 1, Optional.empty(),
        KvRequest.Consistency.LINEARIZABLE);
  }

  private CompletionStage<Boolean> define() {
    return client.execute(firstKey()).thenCompose(reply -> {
      if (TableException.expect(KvReply.Scanned.class, reply).items().isEmpty()) {
        return definitions.replace(name, Optional.empty(), new StoredTable.ActiveTable(families, time.clock().millis()))
            .thenCompose(isWritten -> isWritten ? CompletableFuture.completedFuture(true) : define());
      }
      return definitions.read(name).thenCompose(found -> change(found.orElseThrow(() -> conflict(
          "the table '%s' needs the prefix %s, which has other keys".formatted(name, Definitions.keyOf(name))))));
    });
  }

  private CompletionStage<Boolean> change(Definition former) {
    if (!(former.table() instanceof StoredTable.ActiveTable(var before, var sweptMillis))) {
      throw TableException.dropping(name);
    }
    List<String> missing = before.keySet().stream().filter(family -> !families.containsKey(family)).toList();
    if (!missing.isEmpty()) {
      throw conflict("a family cannot be removed, so the definition must also have " + String.join(", ", missing));
    }
    if (before.equals(families)) {
      return CompletableFuture.completedFuture(false);
    }
    return definitions.replace(name, Optional.of(former), new StoredTable.ActiveTable(families, sweptMillis))
        .thenCompose(isWritten -> isWritten ? time.after(Definitions.CACHE_TIME).thenApply(_ -> false) : define());
  }

  private static TableException conflict(String detail) {
    return TableException.of(new KvReply.Conflict(detail));
  }
}
