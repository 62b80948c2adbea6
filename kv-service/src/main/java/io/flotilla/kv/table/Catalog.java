package io.flotilla.kv.table;

import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.row.Family;
import io.flotilla.kv.row.TableKeys;
import io.flotilla.kv.row.TableNames;
import io.flotilla.kv.row.TableRules;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/**
 * Lists, defines and drops tables. Unlike {@link Tables}, it takes the numbers of a {@link Definition}. A client that
 * repeats a request at another node sends them, so a copy that arrives late destroys nothing newer. It is not part of
 * the API. Thread-safe.
 */
public final class Catalog {
  /** The result of {@link #define}. */
  public record Defined(Definition definition, boolean isNew) {}

  private final KvClient client;
  private final Definitions definitions;
  private final TableTime time;
  private final SharedTasks<Drop> drops = new SharedTasks<>();

  Catalog(KvClient client, Definitions definitions, TableTime time) {
    this.client = client;
    this.definitions = definitions;
    this.time = time;
  }

  public static Catalog of(Tables tables) {
    return tables.catalog();
  }

  /**
   * Creates a table, or changes the named families. The other families stay.
   *
   * @param changes each gets the rules of its family, or those of a new one
   * @param revision the definition is written only if it has this revision. 0: only if there is none
   */
  public CompletableFuture<Defined> define(String name, Map<String, UnaryOperator<Family>> changes, OptionalLong revision) {
    return new Creation(TableNames.checkTable(name), changes, revision, client, definitions, time).start()
        .toCompletableFuture();
  }

  public CompletableFuture<Optional<Definition>> describe(String name) {
    return definitions.read(TableNames.checkTable(name)).toCompletableFuture();
  }

  /** The rules that a mutation would get now. */
  public CompletableFuture<TableRules> rulesOf(String name) {
    return describe(name).thenApply(found -> definitions.rulesOf(found.orElseThrow(() -> TableException.unknown(name)).table().families()));
  }

  /** All tables, ordered by name. */
  public CompletableFuture<List<Definition>> list() {
    KvRequest.Scan folders = new KvRequest.Scan(TableKeys.ROOT.getBytes(StandardCharsets.UTF_8), Optional.empty(),
        Optional.empty(), KvLimits.MAX_SCAN_ITEMS, Optional.empty(), KvRequest.Consistency.LINEARIZABLE);
    return collectNames(folders, new TreeSet<>()).thenCompose(names -> {
      List<Definition> tables = new ArrayList<>();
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

  /**
   * Drops this incarnation of the table, or else the current one, which must exist.
   *
   * @return false if this incarnation was gone already
   */
  public CompletableFuture<Boolean> drop(String name, OptionalLong incarnation) {
    return describe(name).thenCompose(found -> {
      long named = incarnation.orElseGet(() -> found.orElseThrow(() -> TableException.unknown(name)).incarnation());
      if (found.filter(current -> current.incarnation() == named).isEmpty()) {
        return CompletableFuture.completedFuture(false);
      }
      Drop drop = new Drop(name, named, client, definitions, time);
      return drops.join(drop, drop::start).thenApply(_ -> true);
    });
  }
}
