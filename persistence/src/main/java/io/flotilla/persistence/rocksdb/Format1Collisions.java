package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.rocksdb.Format1Reader.History;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the persistence ids that have a history in both formats. One release did not see format 1, so its actors began
 * again with sequence number 1. Only the application can merge two such histories. So the database is refused, unless the
 * application gives a suffix. Then the newer history keeps the id, and the older one gets the id with that suffix.
 */
final class Format1Collisions {
  static final String SUFFIX_KEY = "flotilla.persistence.old-history-suffix";

  private static final Logger LOG = LoggerFactory.getLogger(Format1Collisions.class);
  private static final int NAMED_IDS = 10;

  private final RocksDatabase database;
  private final Format1Reader old;
  private final String suffix;
  private final Set<History> colliding = new LinkedHashSet<>();

  /** Throws an {@link IllegalStateException} unless every history can get an id of its own. Changes nothing. */
  Format1Collisions(RocksDatabase database, List<History> histories, String suffix) {
    this.database = database;
    this.old = new Format1Reader(database);
    this.suffix = suffix;
    histories.stream().filter(history -> isTaken(history.persistenceId(), history)).forEach(colliding::add);
    if (!colliding.isEmpty()) {
      requireSuffix();
      colliding.forEach(this::requireFreeId);
      LOG.warn("The older histories of these persistence ids get the suffix '{}': {}", suffix, collidingIds());
    }
  }

  String newIdOf(History history) {
    return colliding.contains(history) ? history.persistenceId() + suffix : history.persistenceId();
  }

  private void requireSuffix() {
    if (suffix.isEmpty()) {
      throw new IllegalStateException("""
          The database %s is refused: these persistence ids have one history in format 1, and a newer one that begins \
          with sequence number 1 again: %s. Nothing was changed. To keep both, set %s, for example to "-old". Each newer \
          history then keeps its id, and the older one gets the id with this suffix"""
          .formatted(database.directory(), collidingIds(), SUFFIX_KEY));
    }
  }

  private void requireFreeId(History history) {
    String newId = newIdOf(history);
    if (old.hasHistory(newId) || isTaken(newId, history)) {
      throw new IllegalStateException("%s = %s: must give unused ids, but the database %s has the persistence id %s"
          .formatted(SUFFIX_KEY, suffix, database.directory(), newId));
    }
  }

  /** Whether the id has records of the current format. Events that an interrupted conversion has copied do not count. */
  private boolean isTaken(String persistenceId, History history) {
    AtomicBoolean found = new AtomicBoolean(database.get(KeyLayout.deletion(persistenceId)).isPresent());
    database.scan(KeyLayout.manifest(persistenceId, 0), KeyLayout.manifest(persistenceId, Long.MAX_VALUE), (_, _) -> {
      found.set(true);
      return false;
    });
    database.scan(KeyLayout.event(persistenceId, 0), KeyLayout.event(persistenceId, Long.MAX_VALUE), (key, record) -> {
      boolean isCopy = old.event(history, KeyLayout.sequenceNr(key))
          .map(event -> Checksum.add(key, PekkoEnvelopes.event(persistenceId, event)))
          .filter(copy -> Arrays.equals(copy, record)).isPresent();
      found.compareAndSet(false, !isCopy);
      return isCopy;
    });
    return found.get();
  }

  private String collidingIds() {
    String named = String.join(", ", colliding.stream().limit(NAMED_IDS).map(History::persistenceId).toList());
    return colliding.size() > NAMED_IDS ? "%s and %d more".formatted(named, colliding.size() - NAMED_IDS) : named;
  }
}
