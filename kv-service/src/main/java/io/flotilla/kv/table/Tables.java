package io.flotilla.kv.table;

import io.flotilla.kv.KvClient;
import io.flotilla.kv.row.Family;
import io.flotilla.kv.row.StoredTable;
import io.flotilla.kv.row.TableNames;
import io.flotilla.kv.row.TableRules;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/**
 * The tables of a cluster. Keep this object, because it caches their definitions. Thread-safe.
 *
 * <p>Methods throw an {@link IllegalArgumentException} for an invalid name. Any other refusal fails the result with a
 * {@link TableException}.
 */
public final class Tables {
  private static final Duration SWEEP_INTERVAL = Duration.ofDays(1);

  private final KvClient client;
  private final TableTime time;
  private final Definitions definitions;
  private final Catalog catalog;
  /** By definition, because a sweep that began with other rules cannot stand in for a new one. */
  private final SharedTasks<TableInfo> sweeps = new SharedTasks<>();

  Tables(KvClient client, TableTime time) {
    this.client = client;
    this.time = time;
    this.definitions = new Definitions(client, time.clock());
    this.catalog = new Catalog(client, definitions, time);
  }

  public static Tables of(KvClient client) {
    return new Tables(client, TableTime.SYSTEM);
  }

  /** Sends nothing, so the table need not exist yet. */
  public Table table(String name) {
    return new Table(TableNames.checkTable(name), client, definitions);
  }

  Catalog catalog() {
    return catalog;
  }

  /**
   * Creates a table. If it exists, these families get these rules, and the others stay as they are. So does the
   * maximum age of a family that is passed without one. A change takes a second, until all clients use it.
   *
   * @return whether the table is new
   */
  public CompletableFuture<Boolean> create(String name, Map<String, Family> families) {
    Map<String, UnaryOperator<Family>> changes = new TreeMap<>();
    TableRules.checked(families).forEach((family, rules) ->
        changes.put(family, before -> new Family(rules.versions(), rules.maxAge().or(before::maxAge))));
    return catalog.define(name, changes, OptionalLong.empty()).thenApply(Catalog.Defined::isNew);
  }

  /** Removes the maximum age of an existing family. Expired versions that have not been collected yet come back. */
  public CompletableFuture<Void> removeMaxAge(String name, String family) {
    NamedFamilies named = new NamedFamilies(TableNames.checkFamily(family));
    return catalog.rulesOf(name).thenApply(rules -> named.select(name, rules))
        .thenCompose(_ -> catalog.define(name, Map.of(family, before -> Family.keeping(before.versions())), OptionalLong.empty()))
        .thenApply(_ -> null);
  }

  /** Empty if there is no such table. */
  public CompletableFuture<Optional<TableInfo>> describe(String name) {
    return catalog.describe(name).thenApply(found -> found.map(Definition::info));
  }

  /** All tables, ordered by name. */
  public CompletableFuture<List<TableInfo>> list() {
    return catalog.list().thenApply(all -> all.stream().map(Definition::info).toList());
  }

  /** Deletes a table with all its rows. This takes at least two seconds. After a failure, call it again. */
  public CompletableFuture<Void> drop(String name) {
    return catalog.drop(name, OptionalLong.empty()).thenApply(_ -> null);
  }

  /** Drops the garbage of all columns now. This frees space, and changes no result of a read. */
  public CompletableFuture<Void> sweep(String name) {
    return describe(name).thenCompose(found ->
        sweeps.join(found.orElseThrow(() -> TableException.unknown(name)), () -> new Sweep(table(name)).start()));
  }

  /** Sweeps the table if it has a family with a maximum age, and a day has passed since the last such sweep. */
  CompletionStage<Boolean> sweepIfDue(String name) {
    long nowMillis = time.clock().millis();
    return definitions.read(name).thenCompose(found -> found.filter(it -> isDue(it, nowMillis)).isEmpty()
        ? CompletableFuture.completedFuture(false)
        : sweep(name).thenCompose(_ ->
            definitions.replace(name, found, new StoredTable.ActiveTable(found.get().table().families(), nowMillis)))
            .thenApply(Optional::isPresent));
  }

  /** A note from the far future counts too. Otherwise one wrong clock would end all sweeps. */
  private static boolean isDue(Definition definition, long nowMillis) {
    return definition.table() instanceof StoredTable.ActiveTable(var families, var sweptMillis)
        && families.values().stream().anyMatch(family -> family.maxAge().isPresent())
        && Math.abs(nowMillis - sweptMillis) >= SWEEP_INTERVAL.toMillis();
  }
}
