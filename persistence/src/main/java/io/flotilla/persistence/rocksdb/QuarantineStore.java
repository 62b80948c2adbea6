package io.flotilla.persistence.rocksdb;

import io.flotilla.os.DurableFiles;
import io.flotilla.os.PrivateFolders;
import io.flotilla.persistence.DurableRecord;
import io.flotilla.persistence.segment.SegmentFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/** What a node stores for its quarantined replicas: their marks, and copies of the database. Methods block. */
public final class QuarantineStore {
  private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final String FORMAT_FILE = "FORMAT";

  private final RocksDatabase database;
  private final JournalFiles files;
  private final GroupSyncWriter writer;
  private final DurableRecord marks;

  QuarantineStore(JournalFiles files, GroupSyncWriter writer) {
    this.database = files.database();
    this.files = files;
    this.writer = writer;
    this.marks = new NodeRecordStore(database, writer, KeyLayout.quarantineRecord());
  }

  public static QuarantineStore of(RocksPersistence persistence) {
    return persistence.quarantine();
  }

  public DurableRecord marks() {
    return marks;
  }

  /**
   * Copies all journals and snapshots to a new folder in {@code quarantine}, which {@link StoppedDatabase} can read. The
   * large files are hard links. The copy gets its name only when it is whole and durable.
   *
   * @throws UncheckedIOException the copy has failed
   */
  public synchronized Path copy(Instant now) {
    Path copies = database.directory().resolveSibling("quarantine");
    Path partial = copies.resolve("partial");
    Path whole = copies.resolve(NAME.format(now));
    try {
      DurableFiles.createFolders(copies);
      RecordFolders.deleteTree(partial);
      PrivateFolders.create(partial);
      fill(partial);
      syncTree(partial);
      DurableFiles.rename(partial, whole);
      return whole;
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot copy the database to %s: %s".formatted(copies, e), e);
    }
  }

  /** Running replicas replace their snapshots meanwhile. So the files are linked both before and after the checkpoint. */
  private void fill(Path copy) throws IOException {
    Path links = Files.createDirectory(copy.resolve("snapshots"));
    Path checkpoint = copy.resolve(database.directory().getFileName());
    linkSnapshots(links);
    copyBothTiers(copy, checkpoint);
    linkSnapshots(links);
    Path snapshots = new RecordFolders(checkpoint).snapshots();
    Files.createDirectories(snapshots.getParent());
    DurableFiles.rename(links, snapshots);
    DurableFiles.write(copy.resolve(FORMAT_FILE), Files.readAllBytes(database.directory().resolveSibling(FORMAT_FILE)));
  }

  /** No write comes between the two. Otherwise the copy could list a segment that has been reused. */
  private void copyBothTiers(Path copy, Path checkpoint) throws IOException {
    Optional<Exception> failure;
    try {
      failure = writer.run(() -> tryToCopy(files.segments().sealAll(), copy, checkpoint)).join();
    } catch (CompletionException e) {
      throw new IOException(e.getCause());
    }
    if (failure.isPresent()) {
      throw new IOException(failure.get().getMessage(), failure.get());
    }
  }

  /** Returns the failure, because it must not stop the journal. */
  private Optional<Exception> tryToCopy(List<Long> segmentFiles, Path copy, Path checkpoint) {
    try {
      database.checkpoint(checkpoint);
      SegmentFolder target = new SegmentFolder(copy, false);
      for (long number : segmentFiles) {
        files.folder().share(number, target);
      }
      return Optional.empty();
    } catch (IOException | RuntimeException e) {
      return Optional.of(e);
    }
  }

  private void linkSnapshots(Path links) throws IOException {
    Path snapshots = new RecordFolders(database.directory()).snapshots();
    for (Path snapshot : Files.isDirectory(snapshots) ? RecordFolders.list(snapshots) : List.<Path>of()) {
      Path target = links.resolve(snapshot.getFileName());
      if (Files.notExists(target)) {
        linkFiles(snapshot, Files.createDirectory(target));
      }
    }
  }

  private static void linkFiles(Path snapshot, Path target) throws IOException {
    try {
      for (Path file : RecordFolders.list(snapshot)) {
        Files.createLink(target.resolve(file.getFileName()), file);
      }
    } catch (NoSuchFileException _) {
      RecordFolders.deleteTree(target); // A newer snapshot has just replaced this one.
    }
  }

  private static void syncTree(Path path) throws IOException {
    for (Path child : Files.isDirectory(path) ? RecordFolders.list(path) : List.<Path>of()) {
      syncTree(child);
    }
    DurableFiles.sync(path);
  }
}
