package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.rocksdb.Format1Reader.Event;
import io.flotilla.persistence.rocksdb.Format1Reader.History;
import io.flotilla.persistence.rocksdb.Format1Reader.Snapshot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts the events and snapshots that an application has written in format 1. After a crash, it continues.
 *
 * <ol>
 * <li>It changes the format of the database. Otherwise the old plugin would treat converted histories as empty.
 * <li>It copies the events of a history, and the content of its snapshots. This step can be repeated.
 * <li>One atomic write adds the history's manifests and deletions, and removes its id from the list of format 1.
 * <li>When that list is empty, one more write deletes all records of format 1.
 * </ol>
 */
final class Format1Conversion {
  private static final Logger LOG = LoggerFactory.getLogger(Format1Conversion.class);
  private static final long BATCH_BYTES = 4 << 20;
  private static final int WRITES_PER_REPORT = 64;
  private static final byte CONVERTED_FORMAT = 2;

  private final RocksDatabase database;
  private final Format1Reader old;
  private final DiskReserve reserve;
  private final long batchBytes;
  private final Runnable afterWrite;
  private long lastContentId;
  private long writes;
  private long events;

  /** Creates a conversion that writes batches of this size, and calls {@code afterWrite} after each change of the disk. */
  Format1Conversion(RocksDatabase database, DiskReserve reserve, long batchBytes, Runnable afterWrite) {
    this.database = database;
    this.old = new Format1Reader(database);
    this.reserve = reserve;
    this.batchBytes = batchBytes;
    this.afterWrite = afterWrite;
  }

  Format1Conversion(RocksDatabase database, DiskReserve reserve) {
    this(database, reserve, BATCH_BYTES, () -> { });
  }

  /**
   * Converts the database, if it has records of format 1. Must run before anything else uses the database.
   *
   * @param suffix see {@link Format1Collisions}
   * @throws IllegalStateException if the database is refused. No record was changed
   */
  void run(String suffix) {
    if (database.get(new byte[] {Format1Reader.LAST_NUMBER}).isEmpty()) {
      return;
    }
    refuseFolderOfNode();
    List<History> histories = old.histories();
    Format1Collisions collisions = new Format1Collisions(database, histories, suffix);
    LOG.info("Converting {} persistence ids in {} from format 1", histories.size(), database.directory());
    lastContentId = highestContentId();
    try (WriteBatch batch = new WriteBatch()) {
      batch.put(new byte[] {Format1Reader.FORMAT}, new byte[] {CONVERTED_FORMAT});
      write(batch);
      for (History history : histories) {
        convert(history, collisions.newIdOf(history), batch);
      }
      deleteOldRecords(batch);
      write(batch);
    } catch (IOException | RocksDBException e) {
      throw failure(e);
    }
    database.sync(); // the snapshot store now drops the old content, which a power cut must not leave in use
    LOG.info("Converted {} events in {}", events, database.directory());
  }

  /** A node's events need more than another layout. After this conversion, the command could no longer read them. */
  private void refuseFolderOfNode() {
    Path folder = database.directory().getParent();
    if (Files.exists(folder.resolve("FORMAT"))) {
      throw new IllegalStateException(
          "%s is a node's folder with data of format 1. Convert it with: flotilla upgrade --data".formatted(folder));
    }
  }

  private void convert(History history, String newId, WriteBatch batch) throws IOException, RocksDBException {
    old.forEachEvent(history, event -> copy(event, newId, batch));
    // No write is allowed from here on, because the rest of the history must be in one batch.
    for (Snapshot snapshot : old.snapshots(history)) {
      copy(snapshot, newId, batch);
    }
    Optional<JournalStore.Deletion> deletion = old.deletion(history);
    if (deletion.isPresent()) {
      put(batch, KeyLayout.deletion(newId), JournalStore.Deletion.CODEC.encode(deletion.get()));
    }
    batch.delete(history.key());
    writeIfFull(batch);
  }

  private void copy(Event event, String newId, WriteBatch batch) {
    try {
      put(batch, KeyLayout.event(newId, event.sequenceNr()), PekkoEnvelopes.event(newId, event));
    } catch (RocksDBException e) {
      throw failure(e);
    }
    events++;
    writeIfFull(batch);
  }

  private void copy(Snapshot snapshot, String newId, WriteBatch batch) throws IOException, RocksDBException {
    long contentId = ++lastContentId;
    byte[] object = PekkoEnvelopes.snapshot(snapshot.object());
    Path folder = Files.createDirectories(SnapshotStore.unfinishedFolder(database));
    try (ContentWriter out = new ContentWriter(database, reserve, folder, contentId)) {
      if (!snapshot.isStreamed()) {
        out.write(object);
      }
      old.copy(snapshot.content(), out);
      Optional<byte[]> header = snapshot.isStreamed() ? Optional.of(object) : Optional.empty();
      SnapshotManifest manifest = new SnapshotManifest(snapshot.timestamp(), header, contentId, out.finish());
      put(batch, KeyLayout.manifest(newId, snapshot.sequenceNr()), SnapshotManifest.CODEC.encode(manifest));
      if (manifest.isIngested()) {
        afterWrite.run();
      } else {
        batch.put(KeyLayout.smallContent(contentId), out.single(KeyLayout.smallContent(contentId)));
      }
    }
    if (snapshot.metadata().isPresent()) {
      byte[] metadata = PekkoEnvelopes.snapshot(snapshot.metadata().get());
      put(batch, KeyLayout.snapshotMetadata(newId, snapshot.sequenceNr()), metadata);
    }
    if (!snapshot.content().isIngested()) {
      batch.delete(KeyLayout.smallContent(snapshot.content().id()));
    }
  }

  /** Both formats take content ids from one range. */
  private long highestContentId() {
    List<Long> ids = new ArrayList<>(database.contentIds());
    database.scanBackwards(KeyLayout.smallContent(0), KeyLayout.smallContent(Long.MAX_VALUE), (key, _) -> {
      ids.add(KeyLayout.smallContentId(key));
      return false;
    });
    return ids.stream().mapToLong(Long::longValue).max().orElse(0);
  }

  private static void deleteOldRecords(WriteBatch batch) throws RocksDBException {
    for (byte type : new byte[] {Format1Reader.EVENT, Format1Reader.DELETION, Format1Reader.MANIFEST}) {
      batch.deleteRange(new byte[] {type, 0, 0, 0, 0}, new byte[] {type, 0, 0, 0, 1});
    }
    batch.delete(new byte[] {Format1Reader.LAST_NUMBER});
  }

  private static void put(WriteBatch batch, byte[] key, byte[] content) throws RocksDBException {
    batch.put(key, Checksum.add(key, content));
  }

  private void writeIfFull(WriteBatch batch) {
    if (batch.getDataSize() >= batchBytes) {
      write(batch);
    }
  }

  private void write(WriteBatch batch) {
    database.write(batch);
    batch.clear();
    afterWrite.run();
    if (++writes % WRITES_PER_REPORT == 0) {
      LOG.info("Converted {} events in {} so far", events, database.directory());
    }
  }

  private UncheckedIOException failure(Exception cause) {
    String message = "Cannot convert %s from format 1: %s".formatted(database.directory(), cause.getMessage());
    return new UncheckedIOException(message, new IOException(cause));
  }
}
