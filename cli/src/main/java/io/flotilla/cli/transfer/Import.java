package io.flotilla.cli.transfer;

import io.flotilla.backup.BadFileException;
import io.flotilla.cli.common.ProgressDisplay;
import io.flotilla.text.Quantities;
import io.flotilla.work.Progress;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Brings the keys of a spool into a cluster: first {@link #check}, and then {@link #write}. */
final class Import {
  /** A key that appears is found by the next comparison, unless it is deleted again each time. */
  private static final int MAX_ROUNDS = 10;

  /** How an entry compares with the cluster. */
  private enum Match { ABSENT, SAME, DIFFERENT }

  private interface BatchAction {
    void run(List<Entry> batch) throws IOException;
  }

  private final Spool spool;
  private final RemoteStore store;
  private final boolean overwrites;
  private final OptionalLong tableRows;
  private final PrintWriter err;
  private final RowCount conflictingRows = new RowCount();
  private final RowCount doneRows = new RowCount();
  private final RowCount changedRows = new RowCount();
  private Optional<Entry> largest = Optional.empty();
  private Optional<Entry> firstConflict = Optional.empty();
  private long conflicts;
  private long created;
  private long replaced;
  private long unchanged;

  /** {@code tableRows} is present if the spool has one table. Then the progress and the messages count rows. */
  Import(Spool spool, RemoteStore store, boolean overwrites, OptionalLong tableRows, PrintWriter err) {
    this.spool = spool;
    this.store = store;
    this.overwrites = overwrites;
    this.tableRows = tableRows;
    this.err = err;
  }

  /**
   * Refuses keys that the caller may not write, values that are too large, keys with other values, and what has no room.
   * Changes nothing.
   */
  void check(Room room) throws IOException {
    List<String> writable = store.writablePrefixes();
    forEachBatch("checking", batch -> {
      for (Entry entry : batch) {
        checkPermission(entry, writable);
        largest = largest.filter(former -> former.value().length >= entry.value().length).or(() -> Optional.of(entry));
      }
      if (!overwrites || !batch.stream().allMatch(entry -> room.isCertainFor(entry, spool))) {
        store.readAll(batch, (entry, stored) -> check(entry, stored, room));
      }
    });
    if (largest.isPresent()) {
      checkSize(largest.get());
    }
    if (firstConflict.isPresent()) {
      long count = tableRows.isPresent() ? conflictingRows.rows() : conflicts;
      String others = count <= 1 ? ""
          : " (the first of %s)".formatted(Quantities.count(count, tableRows.isPresent() ? "such row" : "such key"));
      throw firstConflict.get().refused("%s exists with another value%s; use --overwrite to replace existing values"
          .formatted(firstConflict.get().describe(), others));
    }
  }

  private void check(Entry entry, Optional<byte[]> stored, Room room) throws BadFileException {
    Match match = matchOf(entry, stored);
    if (match == Match.DIFFERENT && !overwrites) {
      firstConflict = firstConflict.or(() -> Optional.of(entry));
      conflicts++;
      conflictingRows.add(entry);
    } else if (match != Match.SAME) {
      room.book(entry, stored, entry.value().length);
    }
  }

  private void checkSize(Entry entry) throws IOException {
    SizeLimit values = store.valueLimit(entry.key());
    if (!values.allows(entry.value().length)) {
      throw entry.refused("value has %s bytes: %s".formatted(entry.value().length, values.rule()));
    }
  }

  /** Writes the keys that do not have their value yet. So a repeated import continues where the last one has stopped. */
  void write() throws IOException {
    forEachBatch("writing", batch -> {
      write(batch);
      batch.forEach(doneRows::add);
    });
  }

  /** The keys that are known to have their value. */
  long done() {
    return created + replaced + unchanged;
  }

  /** The last of these rows may still lack some columns. */
  long doneRows() {
    return doneRows.rows();
  }

  long changedRows() {
    return changedRows.rows();
  }

  long created() {
    return created;
  }

  long replaced() {
    return replaced;
  }

  long unchanged() {
    return unchanged;
  }

  private void write(List<Entry> batch) throws IOException {
    List<Entry> left = batch;
    for (int round = 0; round < MAX_ROUNDS; round++) {
      Map<Match, List<Entry>> found = byMatch(left);
      List<Entry> different = found.get(Match.DIFFERENT);
      if (!overwrites && !different.isEmpty()) {
        throw different.getFirst().refused("another client has written %s during the import, and its value stays"
            .formatted(different.getFirst().describe()));
      }
      if (round == 0 && tableRows.isPresent()) {
        Stream.concat(different.stream(), found.get(Match.ABSENT).stream()).sorted(Comparator.comparing(Entry::key))
            .forEach(changedRows::add);
      }
      unchanged += found.get(Match.SAME).size();
      if (!different.isEmpty()) {
        store.put(different, false, written -> replaced += written.size());
      }
      List<Entry> absent = found.get(Match.ABSENT);
      long createdBefore = created;
      if (absent.isEmpty() || store.put(absent, !overwrites, written -> created += written.size())) {
        return;
      }
      left = absent.subList((int) (created - createdBefore), absent.size());
    }
    throw left.getFirst().refused("another client keeps writing this key or one soon after it");
  }

  private Map<Match, List<Entry>> byMatch(List<Entry> entries) throws IOException {
    Map<Match, List<Entry>> found = new EnumMap<>(Match.class);
    Stream.of(Match.values()).forEach(match -> found.put(match, new ArrayList<>()));
    store.readAll(entries, (entry, stored) -> found.get(matchOf(entry, stored)).add(entry));
    return found;
  }

  private static Match matchOf(Entry entry, Optional<byte[]> stored) {
    return stored.map(value -> Arrays.equals(entry.value(), value) ? Match.SAME : Match.DIFFERENT).orElse(Match.ABSENT);
  }

  private void forEachBatch(String step, BatchAction action) throws IOException {
    RowCount rows = new RowCount();
    Progress.Unit unit = tableRows.isPresent() ? Progress.Unit.ROWS : Progress.Unit.KEYS;
    try (ProgressDisplay progress = new ProgressDisplay(err, step, unit, tableRows.orElse(spool.count()))) {
      for (Spool.Cursor entries = spool.read(); entries.hasNext();) {
        List<Entry> batch = entries.nextBatch();
        // A large value goes alone. A node may close the connection at a body far above its limit, without an answer.
        int large = batch.size() > 1 && batch.getLast().sizeBytes() > Spool.BATCH_BYTES ? batch.size() - 1 : 0;
        if (large > 0) {
          action.run(batch.subList(0, large));
        }
        action.run(batch.subList(large, batch.size()));
        long rowsBefore = rows.rows();
        batch.forEach(rows::add);
        progress.advance(tableRows.isPresent() ? rows.rows() - rowsBefore : batch.size());
      }
    }
  }

  private static void checkPermission(Entry entry, List<String> writable) throws BadFileException {
    if (writable.stream().noneMatch(entry.key().toString()::startsWith)) {
      throw entry.refused("your user has no permission to write " + entry.describe());
    }
  }
}
