package io.flotilla.persistence.rocksdb;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The database of a stopped node of format 1, for the conversion of its cluster. No file is changed. Every method throws
 * a {@link io.flotilla.persistence.CorruptedDataException} if it finds damage, and an
 * {@link java.io.UncheckedIOException} if a file cannot be read.
 */
public final class Format1Database implements AutoCloseable {
  private static final long MEMTABLE_BYTES = 16 << 20;

  /** What a persistent actor would recover from: its latest snapshot, and the serialized events after it. */
  public record Recovery(Optional<Snapshot> snapshot, List<byte[]> events) {}

  /** A streamed snapshot. Its content can be read while the database is open. */
  public record Snapshot(byte[] header, long sizeBytes, Supplier<InputStream> content) {}

  private final RocksDatabase database;
  private final Format1Reader reader;

  private Format1Database(RocksDatabase database) {
    this.database = database;
    this.reader = new Format1Reader(database);
  }

  /** Verifies all checksums of the database in a node's data folder, and opens it. */
  public static Format1Database open(Path dataFolder) {
    return new Format1Database(RocksDatabase.openReadOnly(new PersistenceSettings(dataFolder, true, MEMTABLE_BYTES, 0)));
  }

  /** Empty if nothing was written for this id. */
  public Optional<Recovery> recoveryOf(String persistenceId) {
    return reader.histories().stream().filter(history -> history.persistenceId().equals(persistenceId)).findFirst()
        .map(this::recoveryOf);
  }

  private Recovery recoveryOf(Format1Reader.History history) {
    Optional<Format1Reader.Snapshot> latest = reader.snapshots(history).reversed().stream().findFirst();
    long covered = latest.map(Format1Reader.Snapshot::sequenceNr).orElse(0L);
    List<byte[]> events = new ArrayList<>();
    reader.forEachEvent(history, event -> {
      if (event.sequenceNr() > covered) {
        events.add(event.payload().bytes());
      }
    });
    return new Recovery(latest.map(this::snapshot), events);
  }

  private Snapshot snapshot(Format1Reader.Snapshot stored) {
    return new Snapshot(stored.object().bytes(), stored.content().sizeBytes(), () -> read(stored.content()));
  }

  @SuppressWarnings("JdkObsolete") // SequenceInputStream accepts only an Enumeration.
  private InputStream read(Format1Reader.Content content) {
    return new SequenceInputStream(new Enumeration<InputStream>() {
      private int next;

      @Override
      public boolean hasMoreElements() {
        return content.hasChunk(next);
      }

      @Override
      public InputStream nextElement() {
        return new ByteArrayInputStream(reader.chunk(content, next++));
      }
    });
  }

  @Override
  public void close() {
    database.close();
  }
}
