package io.flotilla.kv.table;

import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.row.Family;
import io.flotilla.kv.row.StoredTable;
import io.flotilla.kv.row.TableKeys;
import io.flotilla.kv.row.TableNames;
import io.flotilla.kv.row.TableRules;
import io.flotilla.kv.table.Definitions.Definition;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The tables of a cluster. Keep this object, because it caches their definitions. Thread-safe.
 *
 * <p>Methods throw an {@link IllegalArgumentException} for an invalid name. Any other refusal fails the result with a
 * {@link TableException}. Results complete on the client's own threads, so callbacks must not block.
 */
public final class Tables {
  private static final Duration SWEEP_INTERVAL = Duration.ofDays(1);

  private final KvClient client;
  private final TableTime time;
  private final Definitions definitions;
  private final Map<String, CompletableFuture<Void>> drops = new ConcurrentHashMap<>();
  /** By definition, because a sweep that began with other rules cannot stand in for a new one. */
  private final Map<TableInfo, CompletableFuture<Void>> sweeps = new ConcurrentHashMap<>();

  Tables(KvClient client, TableTime time) {
    this.client = client;
    this.time = time;
    this.definitions = new Definitions(client, time.clock());
  }

  public static Tables of(KvClient client) {
    return new Tables(client, TableTime.SYSTEM);
  }

  /** Sends nothing, so the table need not exist yet. */
  public Table table(String name) {
    return new Table(TableNames.checkTable(name), client, definitions);
  }

  /**
   * Creates a table. If it exists, adds families and changes rules. That takes a second, until all clients use them.
   * A family cannot be left out.
   *
   * @return whether the table is new
   */
  public CompletableFuture<Boolean> create(String name, Map<String, Family> families) {
    return new Creation(TableNames.checkTable(name), TableRules.checked(families), client, definitions, time).start()
        .toCompletableFuture();
  }

  /** Empty if there is no such table. */
  public CompletableFuture<Optional<TableInfo>> describe(String name) {
    return definitions.read(TableNames.checkTable(name))
        .thenApply(found -> found.map(it -> new TableInfo(name, it.table().families(), it.isDropping())))
        .toCompletableFuture();
  }

  /** All tables, ordered by name. */
  public CompletableFuture<List<TableInfo>> list() {
    KvRequest.Scan folders = new KvRequest.Scan(TableKeys.ROOT.getBytes(StandardCharsets.UTF_8), Optional.empty(),
        Optional.empty(), KvLimits.MAX_SCAN_ITEMS, Optional.empty(), KvRequest.Consistency.LINEARIZABLE);
    return collectNames(folders, new TreeSet<>()).thenCompose(names -> {
      List<TableInfo> tables = new ArrayList<>();
      CompletableFuture<Void> described = CompletableFuture.completedFuture(null);
      for (String name : names) {
        described = described.thenCompose(_ -> describe(name)).thenAccept(found -> found.ifPresent(tables::add));
      }
      return described.thenApply(_ -> List.copyOf(tables));
    }).toCompletableFuture();
  }

  private CompletionStage<Set<String>> collectNames(KvRequest.Scan scan, Set<String> names) {
    return client.execute(new KvRequest.ListKeys(scan, "/", false)).thenCompose(reply -> {
      KvReply.Listed page = TableException.expect(KvReply.Listed.class, reply);
      for (KvReply.Listing item : page.items()) {
        if (item instanceof KvReply.Folder(var folder)) {
          Optional.of(folder.substring(TableKeys.ROOT.length(), folder.length() - 1)).filter(TableNames::isName)
              .ifPresent(names::add);
        }
      }
      return page.cursor().map(cursor -> collectNames(scan.from(cursor), names))
          .orElseGet(() -> CompletableFuture.completedFuture(names));
    });
  }

  /** Deletes a table with all its rows. This takes at least two seconds. After a failure, call it again. */
  public CompletableFuture<Void> drop(String name) {
    return shared(drops, TableNames.checkTable(name), () -> new Drop(name, client, definitions, time).start());
  }

  /** Drops the garbage of all columns now. This frees space, and changes no result of a read. */
  public CompletableFuture<Void> sweep(String name) {
    return describe(name).thenCompose(found ->
        shared(sweeps, found.orElseThrow(() -> TableException.unknown(name)), () -> new Sweep(table(name)).start()));
  }

  /** Sweeps the table if it has a family with a maximum age, and a day has passed since the last such sweep. */
  CompletionStage<Boolean> sweepIfDue(String name) {
    long nowMillis = time.clock().millis();
    return definitions.read(name).thenCompose(found -> found.filter(it -> isDue(it, nowMillis)).isEmpty()
        ? CompletableFuture.completedFuture(false)
        : sweep(name).thenCompose(_ ->
            definitions.replace(name, found, new StoredTable.ActiveTable(found.get().table().families(), nowMillis))));
  }

  /** A note from the far future counts too. Otherwise one wrong clock would end all sweeps. */
  private static boolean isDue(Definition definition, long nowMillis) {
    return definition.table() instanceof StoredTable.ActiveTable(var families, var sweptMillis)
        && families.values().stream().anyMatch(family -> family.maxAge().isPresent())
        && Math.abs(nowMillis - sweptMillis) >= SWEEP_INTERVAL.toMillis();
  }

  /** Joins the task with this key, or starts it. So a caller that repeats a long request causes no further work. */
  private static <K> CompletableFuture<Void> shared(Map<K, CompletableFuture<Void>> running, K key,
      Supplier<CompletionStage<Void>> task) {
    CompletableFuture<Void> own = new CompletableFuture<>();
    CompletableFuture<Void> other = running.putIfAbsent(key, own);
    if (other != null) {
      return other.copy();
    }
    task.get().whenComplete((_, failure) -> {
      running.remove(key);
      if (failure == null) {
        own.complete(null);
      } else {
        own.completeExceptionally(failure);
      }
    });
    return own.copy();
  }
}
