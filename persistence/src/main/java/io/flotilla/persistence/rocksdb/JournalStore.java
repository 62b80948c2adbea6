package io.flotilla.persistence.rocksdb;

import io.flotilla.codec.RecordCodec;
import io.flotilla.persistence.CorruptedDataException;
import io.flotilla.persistence.rocksdb.GroupSyncWriter.Operation;
import io.flotilla.persistence.segment.UpperTier;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** The journal's events in the database, and the deletions of both tiers. Does not depend on actors. Thread-safe. */
final class JournalStore {
  /** A serialized event to write. */
  record Append(String persistenceId, long sequenceNr, byte[] event) {}

  /** Receives the serialized events of a replay, in ascending order of sequence numbers. */
  @FunctionalInterface
  interface EventVisitor {
    void visit(byte[] event);
  }

  /**
   * The deletions of one persistence id.
   *
   * @param highestSequenceNr the highest number in use at the time of the deletion. It must be kept, because numbers are never reused
   * @param upToSequenceNr events up to this number are deleted
   */
  record Deletion(long highestSequenceNr, long upToSequenceNr) {
    static final Deletion NONE = new Deletion(0, 0);
    static final RecordCodec<Deletion> CODEC = RecordCodec.of(Deletion.class);
  }

  /** More events are deleted as a range. A range tombstone is small, but slows down the reads of all persistence ids. */
  private static final int MAX_SINGLE_DELETIONS = 512;

  private final RocksDatabase database;
  private final GroupSyncWriter writer;
  private final RocksTier stored;
  private final UpperTier segments;
  private final AtomicLong deletions = new AtomicLong();
  private final AtomicLong deletionsInDatabase = new AtomicLong();

  JournalStore(RocksDatabase database, GroupSyncWriter writer, UpperTier segments) {
    this.stored = new RocksTier(database);
    this.segments = segments;
    this.database = database;
    this.writer = writer;
  }

  /** Writes all events or none. */
  CompletableFuture<Void> write(List<Append> appends) {
    return writer.submit(batch -> {
      for (Append append : appends) {
        byte[] key = KeyLayout.event(append.persistenceId, append.sequenceNr);
        batch.put(key, Checksum.add(key, append.event));
      }
    });
  }

  /**
   * Passes events to a visitor.
   *
   * @param max maximum number of events
   * @throws CorruptedDataException an event is damaged. The visitor has received those before it
   */
  void replay(String persistenceId, long fromSequenceNr, long toSequenceNr, long max, EventVisitor visitor) {
    if (max > 0 && fromSequenceNr <= toSequenceNr) {
      new Replay(persistenceId, max, visitor).run(fromSequenceNr, toSequenceNr);
    }
  }

  /** The highest sequence number ever used, even if its event was deleted; 0 if there is none. */
  long highestSequenceNr(String persistenceId) {
    Deletion deletion = stored.deletion(persistenceId);
    long last = segments.lastSequenceNr(persistenceId).orElseGet(() -> stored.floorOf(persistenceId, deletion));
    return Math.max(last, deletion.highestSequenceNr);
  }

  /** Completed once all earlier writes are done. {@link #highestSequenceNr} then includes them. */
  CompletableFuture<Void> flushed() {
    return writer.flushed();
  }

  /** Deletes events up to a sequence number. The highest sequence number is kept. */
  CompletableFuture<Void> deleteUpTo(String persistenceId, long toSequenceNr) {
    return writer.submit(new Operation() {
      private long upTo;

      @Override
      public boolean readsDatabase() {
        return true;
      }

      @Override
      public void addTo(WriteBatch batch) throws RocksDBException {
        upTo = delete(persistenceId, toSequenceNr, batch);
      }

      @Override
      public void onWritten() {
        segments.onDeleted(persistenceId, upTo);
      }
    });
  }

  /** How often events have been deleted since the start. The latest deletion may not be {@link #flushed} yet. */
  long deletions() {
    return deletions.get();
  }

  /** How many of these have covered events in the database. */
  long deletionsInDatabase() {
    return deletionsInDatabase.get();
  }

  /** Returns up to which number the events are then deleted. */
  private long delete(String persistenceId, long toSequenceNr, WriteBatch batch) throws RocksDBException {
    Deletion before = stored.deletion(persistenceId);
    long lastStored = stored.floorOf(persistenceId, before);
    long highest = Math.max(segments.lastSequenceNr(persistenceId).orElse(lastStored), before.highestSequenceNr);
    long upTo = Math.min(toSequenceNr, highest);
    if (upTo <= before.upToSequenceNr) {
      return before.upToSequenceNr;
    }
    deletions.incrementAndGet();
    if (lastStored > before.upToSequenceNr) {
      deletionsInDatabase.incrementAndGet();
      deleteEvents(persistenceId, before.upToSequenceNr + 1, Math.min(upTo, lastStored), batch);
    }
    byte[] key = KeyLayout.deletion(persistenceId);
    batch.put(key, Checksum.add(key, Deletion.CODEC.encode(new Deletion(highest, upTo))));
    return upTo;
  }

  /** Ranges do not overlap. So RocksDB can drop a tombstone as soon as the events that it covers are gone. */
  private static void deleteEvents(String persistenceId, long first, long last, WriteBatch batch) throws RocksDBException {
    // A scan passes range tombstones even beyond its bounds, until it finds another key. So the last event always gets its own tombstone.
    long firstSingle = last - first < MAX_SINGLE_DELETIONS ? first : last;
    if (first < firstSingle) {
      batch.deleteRange(KeyLayout.event(persistenceId, first), KeyLayout.event(persistenceId, firstSingle));
    }
    for (long sequenceNr = last; sequenceNr >= firstSingle; sequenceNr--) {
      batch.delete(KeyLayout.event(persistenceId, sequenceNr));
    }
  }

  /** A replay in progress. It remembers the last event, so that it can locate damage that RocksDB itself finds. */
  private final class Replay {
    private final String persistenceId;
    private final EventVisitor visitor;
    private long left;
    private long lastVisited;

    Replay(String persistenceId, long max, EventVisitor visitor) {
      this.persistenceId = persistenceId;
      this.left = max;
      this.visitor = visitor;
    }

    void run(long fromSequenceNr, long toSequenceNr) {
      lastVisited = fromSequenceNr - 1;
      try {
        // Otherwise the scan would pass the tombstone of each event that the id has ever deleted.
        long first = Math.max(fromSequenceNr, stored.deletion(persistenceId).upToSequenceNr + 1);
        database.scan(KeyLayout.event(persistenceId, first), KeyLayout.event(persistenceId, toSequenceNr), this::visit);
      } catch (CorruptedDataException e) {
        throw new CorruptedDataException(
            "Replay of %s stopped after sequence number %d. %s".formatted(persistenceId, lastVisited, e.getMessage()),
            e);
      }
    }

    private boolean visit(byte[] key, byte[] value) {
      long sequenceNr = KeyLayout.sequenceNr(key);
      visitor.visit(Checksum.verify(() -> "%s, event %d of %s".formatted(database.directory(), sequenceNr, persistenceId), key, value));
      lastVisited = sequenceNr;
      left--;
      return left > 0;
    }
  }
}
