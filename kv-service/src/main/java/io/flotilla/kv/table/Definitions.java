package io.flotilla.kv.table;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvRequest.Consistency;
import io.flotilla.kv.row.Family;
import io.flotilla.kv.row.StoredTable;
import io.flotilla.kv.row.TableKeys;
import io.flotilla.kv.row.TableRules;
import io.flotilla.raft.actor.RaftClock;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Reads and writes the definitions of tables, and caches those of active tables. Thread-safe. */
final class Definitions {
  /** Counted from the moment when the read was sent. So after a change and this time, no client has the old rules. */
  static final Duration CACHE_TIME = Duration.ofSeconds(1);

  /** Stale reads have their own entries. They must work without a leader, and writes must not use what they find. */
  private record Use(String table, boolean isStale) {}

  private record Cached(SortedMap<String, Family> families, long sentNanos) {}

  private final KvClient client;
  private final RaftClock clock;
  private final Map<Use, Cached> cache = new ConcurrentHashMap<>();

  Definitions(KvClient client, RaftClock clock) {
    this.client = client;
    this.clock = clock;
  }

  static Key keyOf(String table) {
    return Key.of(TableKeys.ofTable(table));
  }

  /** Bypasses the cache. */
  CompletionStage<Optional<Definition>> read(String table) {
    return read(table, Consistency.LINEARIZABLE);
  }

  /** Only a listing tells when a key was created. */
  private CompletionStage<Optional<Definition>> read(String table, Consistency consistency) {
    byte[] end = KeyRange.only(TableKeys.ofTable(table)).end().getBytes(StandardCharsets.UTF_8);
    KvRequest.Scan onlyKey =
        new KvRequest.Scan(keyOf(table).utf8(), Optional.empty(), Optional.of(end), 1, Optional.empty(), consistency);
    return client.execute(new KvRequest.ListKeys(onlyKey, "", true))
        .thenApply(reply -> TableException.expect(KvReply.Listed.class, reply).items().stream().findFirst()
            .flatMap(item -> definitionOf(table, (KvReply.ListedKey) item)));
  }

  private static Optional<Definition> definitionOf(String table, KvReply.ListedKey key) {
    return key.value().flatMap(StoredTable::decode)
        .map(stored -> new Definition(table, stored, key.createdRevision(), key.revision()));
  }

  /** Returns the new definition. Returns none, and changes nothing, if the definition is no longer the {@code former} one. */
  CompletionStage<Optional<Definition>> replace(String table, Optional<Definition> former, StoredTable next) {
    KvRequest.Condition unchanged = former.<KvRequest.Condition>map(it -> new KvRequest.Condition.RevisionIs(it.revision()))
        .orElseGet(KvRequest.Condition.Absent::new);
    return client.execute(new KvRequest.Put(keyOf(table), StoredTable.CODEC.encode(next), unchanged)).thenApply(reply -> {
      cache.keySet().removeIf(use -> use.table.equals(table));
      if (reply instanceof KvReply.ConditionFailed) {
        return Optional.empty();
      }
      long revision = TableException.expect(KvReply.Written.class, reply).revision();
      return Optional.of(new Definition(table, next, former.map(Definition::incarnation).orElse(revision), revision));
    });
  }

  /** The rules of an active table. They come from the cache only if it knows all {@code wanted} families. */
  CompletionStage<TableRules> rules(String table, Collection<String> wanted, Consistency consistency) {
    Use use = new Use(table, consistency == Consistency.STALE);
    Cached cached = cache.get(use);
    if (cached != null && isFresh(cached) && cached.families.keySet().containsAll(wanted)) {
      return CompletableFuture.completedFuture(rulesOf(cached.families));
    }
    cache.values().removeIf(other -> !isFresh(other));
    long sentNanos = clock.nanos();
    return read(table, consistency).thenApply(found -> {
      Definition definition = found.orElseThrow(() -> TableException.unknown(table));
      if (definition.isDropping()) {
        throw TableException.dropping(table);
      }
      cache.put(use, new Cached(definition.table().families(), sentNanos));
      return rulesOf(definition.table().families());
    });
  }

  private boolean isFresh(Cached cached) {
    return clock.nanos() - cached.sentNanos < CACHE_TIME.toNanos();
  }

  TableRules rulesOf(SortedMap<String, Family> families) {
    return new TableRules(families, TimeUnit.MILLISECONDS.toMicros(Math.max(0, clock.millis())));
  }
}
