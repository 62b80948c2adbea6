package io.flotilla.persistence.rocksdb;

import io.flotilla.os.DurableFiles;
import io.flotilla.os.PrivateFolders;
import io.flotilla.persistence.DurableRecord;
import io.flotilla.persistence.segment.PinnedFiles;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** What a node stores for its quarantined replicas: their marks, and copies of the database. Methods block. */
public final class QuarantineStore {
  private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final String FORMAT_FILE = "FORMAT";

  private record Checkpointed(PinnedFiles segments, CompletableFuture<Void> database) {}

  private final RocksDatabase database;
  private final JournalFiles files;
  private final GroupSyncWriter writer;
  private final DurableRecord marks;
  private final Path copies;

  /** {@code home} is on the database's disk. Otherwise the journal's writes would wait until all tables are copied. */
  QuarantineStore(JournalFiles files, GroupSyncWriter writer, Path home) {
    this.copies = home.resolve("quarantine");
    this.database = files.database();
    this.files = files;
    this.writer = writer;
    this.marks = new NodeRecordStore(database, writer, KeyLayout.quarantineRecord());
  }

  public DurableRecord marks() {
    return marks;
  }

  /**
   * Copies all journals and snapshots to a new folder in {@code quarantine}, which {@link StoppedDatabase} can read. The
   * large files are hard links where possible. The copy gets its name only when it is whole and durable.
   *
   * @throws UncheckedIOException the copy has failed
   */
  public synchronized Path copy(Instant now) {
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
      discard(partial, e);
      throw new UncheckedIOException("Cannot copy the database to %s: %s".formatted(copies, e), e);
    }
  }

  /** The copy may have filled the disk. */
  private static void discard(Path partial, IOException failure) {
    try {
      RecordFolders.deleteTree(partial);
    } catch (IOException e) {
      failure.addSuppressed(e);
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

  private void copyBothTiers(Path copy, Path checkpoint) throws IOException {
    try {
      Checkpointed made = writer.run(() -> checkpointWithSegments(checkpoint)).join();
      try (PinnedFiles segments = made.segments) {
        made.database.join();
        for (long number : segments.numbers()) {
          files.folder().share(number, new SegmentFolder(copy, false));
        }
      }
    } catch (CompletionException e) {
      throw new IOException(e.getCause().getMessage(), e.getCause());
    }
  }

  /** Runs between two writes. Otherwise the copy could list a segment that has been reused. Its failure must not stop the journal. */
  private Checkpointed checkpointWithSegments(Path checkpoint) {
    return new Checkpointed(files.segments().pinAll(), CompletableFuture.runAsync(() -> database.checkpoint(checkpoint), Runnable::run));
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
        RecordFolders.linkOrCopy(file, target.resolve(file.getFileName()));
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
