package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.CompactionStep;
import io.flotilla.persistence.rocksdb.JournalStore.Append;
import io.flotilla.persistence.segment.EventReader;
import io.flotilla.persistence.segment.EventWrite;
import io.flotilla.persistence.segment.SegmentLog;
import io.flotilla.persistence.segment.SerializedEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.serialization.Serialization;

/**
 * Writes and replays Pekko's events. A node writes them to segments, and an application that uses only the plugins to the
 * database. A replay reads the database and then the segments. Thread-safe.
 */
final class TieredJournal {
  /** The level from which a node's folder may have segments. */
  static final int LEVEL = 7;

  /** The writes of one request to the plugin. Not thread-safe. */
  interface Request {
    /** Adds the events of an atomic write. If one cannot be serialized, it throws and adds none. */
    void add(List<PersistentRepr> events);

    CompletableFuture<Void> submit();
  }

  private final JournalStore store;
  private final SegmentLog segments;
  private final GroupSyncWriter writer;
  private final Serialization serialization;
  private final SegmentEvents codec;
  private final BooleanSupplier allowsSegments;

  TieredJournal(JournalStore store, SegmentLog segments, GroupSyncWriter writer, Serialization serialization, BooleanSupplier allowsSegments) {
    this.store = store;
    this.segments = segments;
    this.writer = writer;
    this.serialization = serialization;
    this.codec = new SegmentEvents(serialization);
    this.allowsSegments = allowsSegments;
  }

  /** Once there are segments, the level no longer matters. Otherwise a new event in the database could follow one in a segment. */
  Request newRequest() {
    return usesSegments() ? new ToSegments() : new ToDatabase();
  }

  boolean usesSegments() {
    return segments.isInUse() || allowsSegments.getAsBoolean();
  }

  /** Passes at most {@code max} events to a consumer, in order. Blocks. */
  void replay(String persistenceId, long fromSequenceNr, long toSequenceNr, long max, Consumer<PersistentRepr> replayed) {
    long[] left = {max};
    try (EventReader newer = segments.read(persistenceId, fromSequenceNr, toSequenceNr)) {
      store.replay(persistenceId, fromSequenceNr, newer.lowerTierUpTo(), max, event -> {
        left[0]--;
        replayed.accept(serialization.deserialize(event, PersistentRepr.class).get());
      });
      if (left[0] > 0) {
        newer.forEach(event -> {
          replayed.accept(codec.decode(persistenceId, event));
          return --left[0] > 0;
        });
      }
    }
  }

  /** Queues a step of {@link SegmentLog#tidy}. */
  CompletableFuture<CompactionStep> tidy(SegmentLog.Aim aim, LongSupplier roomBytes) {
    return segments.isInUse() ? writer.run(() -> segments.tidy(aim, roomBytes)) : CompletableFuture.completedFuture(CompactionStep.FINISHED);
  }

  /** Lets {@link #tidy} reach the events that have been written so far. */
  CompletableFuture<?> seal() {
    return writer.run(() -> {
      segments.seal();
      return segments;
    });
  }

  private final class ToSegments implements Request {
    private final List<EventWrite> writes = new ArrayList<>();

    @Override
    public void add(List<PersistentRepr> events) {
      List<SerializedEvent> encoded = new ArrayList<>(events.size());
      for (PersistentRepr event : events) {
        encoded.add(codec.encode(event));
      }
      writes.add(new EventWrite(events.getFirst().persistenceId(), encoded));
    }

    @Override
    public CompletableFuture<Void> submit() {
      return writes.isEmpty() ? CompletableFuture.completedFuture(null) : writer.append(segments, writes);
    }
  }

  private final class ToDatabase implements Request {
    private final List<Append> appends = new ArrayList<>();

    @Override
    public void add(List<PersistentRepr> events) {
      List<Append> encoded = new ArrayList<>(events.size());
      for (PersistentRepr event : events) {
        encoded.add(new Append(event.persistenceId(), event.sequenceNr(), serialization.serialize(event).get()));
      }
      appends.addAll(encoded);
    }

    @Override
    public CompletableFuture<Void> submit() {
      return appends.isEmpty() ? CompletableFuture.completedFuture(null) : store.write(appends);
    }
  }
}
