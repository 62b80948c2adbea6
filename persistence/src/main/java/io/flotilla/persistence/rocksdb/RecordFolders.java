package io.flotilla.persistence.rocksdb;

import io.flotilla.os.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The folders of the records on disk, inside the folder of the node's database. Thread-safe.
 *
 * <p>{@code records/snapshots/ID} has the files of the snapshot whose manifest names this content id. Everything in
 * {@code records/work} belongs to one run of the node: open databases, and files that are not yet or no longer a snapshot.
 */
final class RecordFolders {
  private final Path snapshots;
  private final Path work;
  private final AtomicLong lastNumber = new AtomicLong();

  RecordFolders(Path databaseFolder) {
    snapshots = databaseFolder.resolve("records").resolve("snapshots");
    work = databaseFolder.resolve("records").resolve("work");
  }

  Path snapshots() {
    return snapshots;
  }

  Path snapshot(long contentId) {
    return snapshots.resolve(Long.toString(contentId));
  }

  /** A path in {@code work} that this run has not used. Only its parent exists. */
  Path newPath(String purpose) throws IOException {
    return Files.createDirectories(work).resolve(purpose + "-" + lastNumber.incrementAndGet());
  }

  /** Makes a folder with durable files that of a snapshot. */
  void keep(Path folder, long contentId) throws IOException {
    Files.createDirectories(snapshots);
    DurableFiles.rename(folder, snapshot(contentId));
    DurableFiles.syncName(snapshots);
    DurableFiles.syncName(snapshots.getParent());
  }

  /**
   * Deletes a folder, if it exists. It is renamed first. Otherwise {@link #keep} could take a folder that has already
   * lost some of its files. A failure is only logged, because the next start deletes the rest.
   */
  void delete(Path folder) {
    try {
      if (Files.exists(folder)) {
        deleteTree(Files.move(folder, newPath("deleted"), StandardCopyOption.ATOMIC_MOVE));
      }
    } catch (IOException e) {
      RocksOptions.LOG.warn("Could not delete {}: {}", folder, e.toString());
    }
  }

  /** Deletes what earlier runs have left. A working database is never used again, because it may be ahead of its snapshot. */
  void deleteAllExcept(Set<Long> contentIds) throws IOException {
    deleteTree(work);
    Set<Path> kept = contentIds.stream().map(this::snapshot).collect(Collectors.toSet());
    for (Path folder : Files.isDirectory(snapshots) ? list(snapshots) : List.<Path>of()) {
      if (!kept.contains(folder)) {
        deleteTree(folder);
      }
    }
  }

  static void deleteTree(Path path) throws IOException {
    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
      for (Path child : list(path)) {
        deleteTree(child);
      }
    }
    Files.deleteIfExists(path);
  }

  /** For a file that never changes. Some file systems have no hard links, and no link leads to another mount. */
  static void linkOrCopy(Path file, Path target) throws IOException {
    try {
      Files.createLink(target, file);
    } catch (IOException | UnsupportedOperationException _) {
      Files.copy(file, target);
    }
  }

  static boolean isTable(Path file) {
    return file.toString().endsWith(".sst");
  }

  static List<Path> list(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    }
  }
}
