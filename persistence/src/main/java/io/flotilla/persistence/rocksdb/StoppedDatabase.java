package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.ContentWithFiles;
import io.flotilla.persistence.CorruptedDataException;
import io.flotilla.persistence.SavedHistory;
import io.flotilla.persistence.StoredContent;
import io.flotilla.persistence.StreamedSnapshot;
import io.flotilla.persistence.segment.EventReader;
import io.flotilla.persistence.segment.SegmentFolder;
import io.flotilla.persistence.segment.SegmentScan;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.serialization.Snapshot;
import org.apache.pekko.serialization.Serialization;

/**
 * The database and the segments of a stopped node, for salvaging its data. No file is changed. A node refuses a database with any damage,
 * but this class still reads the records whose checksums are right. Every method throws a {@link CorruptedDataException}
 * if it needs a damaged record, and an {@link UncheckedIOException} if a file cannot be read.
 */
public final class StoppedDatabase implements AutoCloseable {
  private static final long MEMTABLE_BYTES = 16 << 20;
  private static final long CACHE_BYTES = 16 << 20;

  private final RocksDatabase database;
  private final RocksRecords records;
  private final SegmentScan segments;
  private final Serialization serialization;
  private final Optional<String> damage;

  private StoppedDatabase(RocksDatabase database, Serialization serialization, Optional<String> damage) {
    SalvagedTier lower = new SalvagedTier(database);
    SegmentFolder folder = new SegmentFolder(database.directory().getParent(), false);
    try {
      SegmentScan listed = SegmentScan.of(folder, lower);
      this.damage = damage.or(lower::damage).or(listed::damage);
      // A damaged write-ahead log ends early, so even a list that can be read may be an older one.
      this.segments = damage.isPresent() || listed.hasUnlistedEvents() ? SegmentScan.ofAllFiles(folder, lower) : listed;
    } catch (RuntimeException failure) {
      database.close();
      throw failure;
    }
    this.database = database;
    this.records = new RocksRecords(database.directory(), CACHE_BYTES, DiskReserve.none(database.directory()));
    this.serialization = serialization;
  }

  /** Verifies all checksums of the database in a node's data folder, and opens it. */
  public static StoppedDatabase open(Path dataFolder, Serialization serialization) {
    Path current = RocksDatabase.folderIn(dataFolder).resolve("CURRENT");
    if (Files.notExists(current)) {
      throw new CorruptedDataException("The file %s is missing".formatted(current));
    }
    NativeLibrary.load(Path.of("").toAbsolutePath()); // Otherwise it might be unpacked into the data folder.
    PersistenceSettings settings = new PersistenceSettings(dataFolder, true, MEMTABLE_BYTES, 0);
    try {
      return new StoppedDatabase(RocksDatabase.openReadOnly(settings), serialization, Optional.empty());
    } catch (CorruptedDataException e) {
      return new StoppedDatabase(RocksDatabase.openDamaged(settings), serialization, Optional.of(e.getMessage()));
    }
  }

  /** The damage that the verification has found. Writes after it may be missing, although they were acknowledged. */
  public Optional<String> damage() {
    return damage;
  }

  /** Empty if the node has never stored its own record. */
  public Optional<byte[]> nodeRecord() {
    return NodeRecordStore.read(database);
  }

  /** The history of an actor whose snapshots are streamed. It can be read while the database is open. */
  public SavedHistory historyOf(String persistenceId) {
    return new History(persistenceId);
  }

  @Override
  public void close() {
    records.close();
    database.close();
  }

  private StoredContent contentOf(String id, SnapshotManifest manifest) {
    StoredContent content = new RocksContent(database, "the snapshot of " + id, manifest);
    Path folder = records.folders().snapshot(manifest.contentId());
    return Files.isDirectory(folder) ? new ContentWithFiles(content, new SnapshotFolder(folder, records::openReadOnly)) : content;
  }

  private final class History implements SavedHistory {
    private final String id;

    History(String id) {
      this.id = id;
    }

    @Override
    public Optional<StreamedSnapshot> snapshot() {
      return latest().map(saved -> new StreamedSnapshot(
          serialization.deserialize(saved.manifest().header().orElseThrow(), Snapshot.class).get().data(),
              saved.content()));
    }

    @Override
    public void forEachEvent(Consumer<Object> events) {
      long first = latest().map(SnapshotStore.Saved::sequenceNr).orElse(0L) + 1;
      SegmentEvents codec = new SegmentEvents(serialization);
      try (EventReader newer = segments.read(id, forEachInDatabase(first, events), Long.MAX_VALUE)) {
        newer.forEach(event -> {
          events.accept(codec.decode(id, event).payload());
          return true;
        });
      }
    }

    /** Returns the next sequence number. It scans to the end, because damage to the last event would hide where the segments take over. */
    private long forEachInDatabase(long first, Consumer<Object> events) {
      long[] next = {first};
      database.scan(KeyLayout.event(id, first), KeyLayout.event(id, Long.MAX_VALUE), (key, record) -> {
        byte[] event = Checksum.verify(() -> placeOf("event", key), key, record);
        events.accept(serialization.deserialize(event, PersistentRepr.class).get().payload());
        next[0] = KeyLayout.sequenceNr(key) + 1;
        return true;
      });
      return next[0];
    }

    private Optional<SnapshotStore.Saved> latest() {
      List<SnapshotStore.Saved> found = new ArrayList<>(1);
      database.scanBackwards(KeyLayout.manifest(id, 0), KeyLayout.manifest(id, Long.MAX_VALUE), (key, record) -> {
        SnapshotManifest manifest = Checksum.decode(() -> placeOf("snapshot", key), key, record, SnapshotManifest.CODEC);
        found.add(new SnapshotStore.Saved(KeyLayout.sequenceNr(key), manifest, contentOf(id, manifest)));
        return false;
      });
      return found.stream().findFirst();
    }

    private String placeOf(String kind, byte[] key) {
      return "%s, %s %d of %s".formatted(database.directory(), kind, KeyLayout.sequenceNr(key), id);
    }
  }
}
