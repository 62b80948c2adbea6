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
import java.util.function.BiPredicate;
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
  private final SnapshotFloors floors = new SnapshotFloors();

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
    Removal replaced = new Removal(save.persistenceId);
    return changing(batch -> {
      // It replaces the snapshot with the same sequence number, and the older ones beyond the number to keep.
      replaced.addTo(batch, keep > 0 ? 0 : save.sequenceNr, save.sequenceNr,
          (entry, keptCount) -> entry.sequenceNr == save.sequenceNr || keptCount >= keep - 1);
      byte[] key = KeyLayout.manifest(save.persistenceId, save.sequenceNr);
      batch.put(key, Checksum.add(key, SnapshotManifest.CODEC.encode(manifest)));
      if (small.isPresent()) {
        batch.put(smallKey, small.get());
      }
      if (save.metadata.isPresent()) {
        byte[] metadataKey = KeyLayout.snapshotMetadata(save.persistenceId, save.sequenceNr);
        batch.put(metadataKey, Checksum.add(metadataKey, save.metadata.get()));
      }
    }, () -> {
      replaced.onWritten();
      floors.onSaved(save.persistenceId, save.sequenceNr);
    }).thenRun(replaced::dropContents);
  }

  /** The metadata that was saved with a snapshot. */
  Optional<byte[]> metadata(String persistenceId, long sequenceNr) {
    byte[] key = KeyLayout.snapshotMetadata(persistenceId, sequenceNr);
    return database.get(key).map(record -> Checksum.verify(place(persistenceId, sequenceNr), key, record));
  }

  /** The newest snapshot in a range of sequence numbers that passes the test. */
  Optional<Saved> newest(String persistenceId, long minSequenceNr, long maxSequenceNr, Predicate<SnapshotManifest> test) {
    List<Entry> found = new ArrayList<>(1);
    visit(persistenceId, minSequenceNr, maxSequenceNr, entry -> {
      if (test.test(entry.manifest)) {
        found.add(entry);
      }
      return found.isEmpty();
    });
    return found.stream().findFirst().map(entry -> saved(persistenceId, entry));
  }

  @Override
  public Optional<StoredContent> find(String persistenceId, long sequenceNr) {
    return newest(persistenceId, sequenceNr, sequenceNr, manifest -> manifest.header().isPresent())
        .map(Saved::content);
  }

  /** Deletes the snapshots in a range of sequence numbers that pass the test. */
  CompletableFuture<Void> delete(
      String persistenceId, long minSequenceNr, long maxSequenceNr, Predicate<SnapshotManifest> test) {
    Removal removal = new Removal(persistenceId);
    return changing(batch -> removal.addTo(batch, minSequenceNr, maxSequenceNr, (entry, _) -> test.test(entry.manifest)),
        removal::onWritten).thenRun(removal::dropContents);
  }

  /** Visits the newest first, until the visitor returns false. */
  private void visit(String persistenceId, long minSequenceNr, long maxSequenceNr, Predicate<Entry> visitor) {
    byte[] first = KeyLayout.manifest(persistenceId, Math.max(floors.of(persistenceId), minSequenceNr));
    database.scanBackwards(first, KeyLayout.manifest(persistenceId, maxSequenceNr), (key, value) -> {
      long sequenceNr = KeyLayout.sequenceNr(key);
      return visitor.test(new Entry(sequenceNr, Checksum.decode(place(persistenceId, sequenceNr), key, value, SnapshotManifest.CODEC)));
    });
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

  /** Deletes some of one persistence id's snapshots in a range. */
  private final class Removal {
    private final String persistenceId;
    private final List<Entry> deleted = new ArrayList<>();
    private int keptCount;
    /** Once the batch is written, the range has no snapshot from {@code emptyFrom} on and before {@code emptyBefore}. */
    private long emptyFrom;
    private long emptyBefore;

    Removal(String persistenceId) {
      this.persistenceId = persistenceId;
    }

    /** {@code isDeleted} gets the newest snapshot first, each with the number of those that are kept so far. */
    void addTo(WriteBatch batch, long minSequenceNr, long maxSequenceNr, BiPredicate<Entry, Integer> isDeleted) throws RocksDBException {
      emptyFrom = minSequenceNr;
      emptyBefore = maxSequenceNr;
      visit(persistenceId, minSequenceNr, maxSequenceNr, entry -> {
        if (isDeleted.test(entry, keptCount)) {
          deleted.add(entry);
        } else {
          keptCount++;
          emptyBefore = entry.sequenceNr;
        }
        return true;
      });
      for (Entry entry : deleted) {
        batch.delete(KeyLayout.manifest(persistenceId, entry.sequenceNr));
        batch.delete(KeyLayout.snapshotMetadata(persistenceId, entry.sequenceNr));
        if (!entry.manifest.isIngested()) {
          batch.delete(KeyLayout.smallContent(entry.manifest.contentId()));
        }
      }
    }

    void onWritten() {
      floors.onEmptied(persistenceId, emptyFrom, emptyBefore);
    }

    /** Must be called only after the manifests are deleted. */
    void dropContents() {
      for (Entry entry : deleted) {
        files.drop(entry.manifest.contentId());
        if (entry.manifest.isIngested()) {
          database.dropContent(entry.manifest.contentId());
        }
      }
    }
  }

  /** Submits a change that reads the results of earlier ones. */
  private CompletableFuture<Void> changing(Change change, Runnable afterWrite) {
    return writer.submit(new Operation() {
      @Override
      public void addTo(WriteBatch batch) throws RocksDBException {
        change.addTo(batch);
      }

      @Override
      public boolean readsDatabase() {
        return true;
      }

      @Override
      public void onWritten() {
        afterWrite.run();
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
