package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.SnapshotArchive;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.persistence.SnapshotFiles;
import io.flotilla.persistence.StoredContent;
import io.flotilla.persistence.rocksdb.GroupSyncWriter.Operation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * The snapshots in the database. Does not depend on actors. Thread-safe.
 *
 * <p>A save writes the content and its files first. Then it writes the manifest, which makes the snapshot visible, together with the journal's next group. A
 * crash in between leaves content without a manifest, which is removed at the next start.
 */
final class SnapshotStore implements SnapshotArchive {
  /** A snapshot that can be read. */
  record Saved(long sequenceNr, SnapshotManifest manifest, StoredContent content) {}

  /**
   * A snapshot to save. See {@link SnapshotManifest} for the other fields.
   *
   * @param metadata the serialized object that Pekko attaches to the snapshots of a replicated entity
   */
  record Save(String persistenceId, long sequenceNr, long timestamp, Optional<byte[]> header, SnapshotContent content,
      Optional<byte[]> metadata) {}

  private record Entry(long sequenceNr, SnapshotManifest manifest) {}

  private final RocksDatabase database;
  private final DiskReserve reserve;
  private final GroupSyncWriter writer;
  private final SnapshotFolders files;
  private final Path folder;
  private final AtomicLong lastContentId;

  /** Creates the store, and removes the content of saves that a crash has interrupted. */
  SnapshotStore(RocksDatabase database, DiskReserve reserve, GroupSyncWriter writer, SnapshotFolders files) {
    this.database = database;
    this.reserve = reserve;
    this.writer = writer;
    this.files = files;
    this.folder = unfinishedFolder(database);
    this.lastContentId = new AtomicLong(removeLeftovers());
  }

  /** The folder in which content is written, before it is added to the database. */
  static Path unfinishedFolder(RocksDatabase database) {
    return database.directory().resolve("unfinished-snapshots");
  }

  /**
   * Saves a snapshot. Blocks while the content is written, but not for the sync of the manifest.
   *
   * @param keep how many snapshots up to this one remain; 0: all
   */
  CompletableFuture<Void> save(Save save, int keep) throws IOException {
    long contentId = lastContentId.incrementAndGet();
    try (ContentWriter out = new ContentWriter(database, reserve, folder, contentId)) {
      Optional<SnapshotFiles> beside = save.content.files();
      if (beside.isPresent()) {
        files.keep(beside.get(), contentId);
      }
      save.content.writeTo(out);
      SnapshotManifest manifest = new SnapshotManifest(save.timestamp, save.header, contentId, out.finish());
      reserve.onSnapshotWritten();
      return publish(save, manifest, out, keep);
    } catch (IOException | RuntimeException e) {
      files.drop(contentId);
      throw e;
    }
  }

  private CompletableFuture<Void> publish(Save save, SnapshotManifest manifest, ContentWriter written, int keep) {
    byte[] smallKey = KeyLayout.smallContent(manifest.contentId());
    Optional<byte[]> small = manifest.isIngested() ? Optional.empty() : Optional.of(written.single(smallKey));
    List<Entry> replaced = new ArrayList<>();
    return changing(batch -> {
      for (Entry entry : supersededBy(save, keep)) {
        replaced.add(entry);
        delete(save.persistenceId, entry, batch);
      }
      byte[] key = KeyLayout.manifest(save.persistenceId, save.sequenceNr);
      batch.put(key, Checksum.add(key, SnapshotManifest.CODEC.encode(manifest)));
      if (small.isPresent()) {
        batch.put(smallKey, small.get());
      }
      if (save.metadata.isPresent()) {
        byte[] metadataKey = KeyLayout.snapshotMetadata(save.persistenceId, save.sequenceNr);
        batch.put(metadataKey, Checksum.add(metadataKey, save.metadata.get()));
      }
    }).thenRun(() -> dropContents(replaced));
  }

  /** The snapshot with the same sequence number, and the older ones beyond the number to keep. */
  private List<Entry> supersededBy(Save save, int keep) {
    List<Entry> superseded = new ArrayList<>(entries(save.persistenceId, save.sequenceNr, save.sequenceNr));
    if (keep > 0 && save.sequenceNr > 0) {
      entries(save.persistenceId, 0, save.sequenceNr - 1).stream().skip(keep - 1L).forEach(superseded::add);
    }
    return superseded;
  }

  /** The metadata that was saved with a snapshot. */
  Optional<byte[]> metadata(String persistenceId, long sequenceNr) {
    byte[] key = KeyLayout.snapshotMetadata(persistenceId, sequenceNr);
    return database.get(key).map(record -> Checksum.verify(place(persistenceId, sequenceNr), key, record));
  }

  /** The newest snapshot in a range of sequence numbers that passes the test. */
  Optional<Saved> newest(String persistenceId, long minSequenceNr, long maxSequenceNr, Predicate<SnapshotManifest> test) {
    return entries(persistenceId, minSequenceNr, maxSequenceNr).stream()
        .filter(entry -> test.test(entry.manifest))
        .findFirst()
        .map(entry -> saved(persistenceId, entry));
  }

  @Override
  public Optional<StoredContent> find(String persistenceId, long sequenceNr) {
    return newest(persistenceId, sequenceNr, sequenceNr, manifest -> manifest.header().isPresent())
        .map(Saved::content);
  }

  /** Deletes the snapshots in a range of sequence numbers that pass the test. */
  CompletableFuture<Void> delete(
      String persistenceId, long minSequenceNr, long maxSequenceNr, Predicate<SnapshotManifest> test) {
    List<Entry> deleted = new ArrayList<>();
    return changing(batch -> {
      for (Entry entry : entries(persistenceId, minSequenceNr, maxSequenceNr)) {
        if (test.test(entry.manifest)) {
          deleted.add(entry);
          delete(persistenceId, entry, batch);
        }
      }
    }).thenRun(() -> dropContents(deleted));
  }

  private static void delete(String persistenceId, Entry entry, WriteBatch batch) throws RocksDBException {
    batch.delete(KeyLayout.manifest(persistenceId, entry.sequenceNr));
    batch.delete(KeyLayout.snapshotMetadata(persistenceId, entry.sequenceNr));
    if (!entry.manifest.isIngested()) {
      batch.delete(KeyLayout.smallContent(entry.manifest.contentId()));
    }
  }

  /** Drops content. Must be called only after the manifests are deleted. */
  private void dropContents(List<Entry> entries) {
    for (Entry entry : entries) {
      files.drop(entry.manifest.contentId());
      if (entry.manifest.isIngested()) {
        database.dropContent(entry.manifest.contentId());
      }
    }
  }

  /** Newest first. */
  private List<Entry> entries(String persistenceId, long minSequenceNr, long maxSequenceNr) {
    List<Entry> entries = new ArrayList<>();
    byte[] first = KeyLayout.manifest(persistenceId, Math.max(0, minSequenceNr));
    database.scanBackwards(first, KeyLayout.manifest(persistenceId, maxSequenceNr), (key, value) -> {
      long sequenceNr = KeyLayout.sequenceNr(key);
      entries.add(new Entry(sequenceNr, Checksum.decode(place(persistenceId, sequenceNr), key, value, SnapshotManifest.CODEC)));
      return true;
    });
    return entries;
  }

  private Saved saved(String persistenceId, Entry entry) {
    String name = "snapshot %d of %s".formatted(entry.sequenceNr, persistenceId);
    StoredContent content = new RocksContent(database, name, entry.manifest);
    return new Saved(entry.sequenceNr, entry.manifest, files.addTo(content, entry.manifest.contentId()));
  }

  private Supplier<String> place(String persistenceId, long sequenceNr) {
    return () -> "%s, snapshot %d of %s".formatted(database.directory(), sequenceNr, persistenceId);
  }

  @FunctionalInterface
  private interface Change {
    void addTo(WriteBatch batch) throws RocksDBException;
  }

  /** Submits a change that reads the results of earlier ones. */
  private CompletableFuture<Void> changing(Change change) {
    return writer.submit(new Operation() {
      @Override
      public void addTo(WriteBatch batch) throws RocksDBException {
        change.addTo(batch);
      }

      @Override
      public boolean readsDatabase() {
        return true;
      }
    });
  }

  /** Removes unfinished snapshots, and returns the highest content id in use. */
  private long removeLeftovers() {
    Set<Long> inUse = new HashSet<>();
    database.scan(KeyLayout.firstManifest(), KeyLayout.lastManifest(), (key, value) -> {
      Supplier<String> where = () -> "%s, a snapshot's manifest".formatted(database.directory());
      inUse.add(Checksum.decode(where, key, value, SnapshotManifest.CODEC).contentId());
      return true;
    });
    removeUnfinishedFiles(inUse);
    List<Long> onDisk = database.contentIds();
    onDisk.stream().filter(id -> !inUse.contains(id)).forEach(database::dropContent);
    return Stream.concat(inUse.stream(), onDisk.stream()).mapToLong(Long::longValue).max().orElse(0);
  }

  private void removeUnfinishedFiles(Set<Long> contentIds) {
    try {
      files.deleteAllExcept(contentIds);
      Files.createDirectories(folder);
      for (Path file : RecordFolders.list(folder)) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot clean the folder " + database.directory() + ": " + e, e);
    }
  }
}
