package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.CorruptedDataException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Verifies a whole database before it is opened, without changing it. RocksDB finds damage too late: by then it has written its log into a new
 * table, started a new list of files and deleted old files.
 *
 * <p>The check reads the folder once, sequentially. Recovery needs most of this data anyway. A gigabyte takes about a second if it is in the
 * operating system's cache. Otherwise the time depends on the disk.
 */
final class DatabaseCheck {
  private static final String CURRENT = "CURRENT";

  private DatabaseCheck() {}

  /**
   * Verifies all checksums of a database.
   *
   * @param more gets the database and its column families, read-only, unless it is new
   * @throws CorruptedDataException a file is damaged, and not by a crash. The message names the file
   * @throws RocksDBException RocksDB itself found the damage
   */
  static void verify(Path directory, RocksOptions options, BiConsumer<RocksDB, List<ColumnFamilyHandle>> more)
      throws IOException, RocksDBException {
    if (isNew(directory)) {
      return;
    }
    LogFileCheck.verify(directory);
    Path manifest = LogFileCheck.currentManifest(directory);
    WrittenMark mark = WrittenMark.read(directory);
    mark.verifyManifest(manifest);
    List<ColumnFamilyHandle> families = new ArrayList<>();
    try (RocksDB rocks = RocksDB.openReadOnly(options.database(), directory.toString(), families(manifest, options), families)) {
      try {
        mark.verifyLogs(manifest, rocks.getLongProperty("rocksdb.min-log-number-to-keep"));
        rocks.verifyChecksum();
        BlobFileCheck.verifyAll(rocks, directory);
        if (families.size() > 1) {
          more.accept(rocks, families);
        }
      } finally {
        families.forEach(ColumnFamilyHandle::close); // must be closed before the database; otherwise RocksDB aborts the process
      }
    }
  }

  /**
   * Whether the folder has no database yet.
   *
   * @throws CorruptedDataException only the file CURRENT is missing. RocksDB would treat the folder as new, and delete its content
   */
  static boolean isNew(Path directory) {
    if (Files.exists(directory.resolve(CURRENT))) {
      return false;
    }
    String[] names = directory.toFile().list();
    if (names != null && Stream.of(names).map(directory::resolve).anyMatch(DatabaseCheck::showsData)) {
      throw new CorruptedDataException("The database " + directory + " has lost its file " + CURRENT);
    }
    return true;
  }

  private static boolean showsData(Path file) {
    String name = file.getFileName().toString();
    return RecordFolders.isTable(file) || name.endsWith(".log") || name.endsWith(BlobFileCheck.ENDING) || name.equals(WrittenMark.FILE);
  }

  /** The column families that exist. After a crash during the creation of the database, the second one may be missing. */
  private static List<ColumnFamilyDescriptor> families(Path manifest, RocksOptions options) throws RocksDBException {
    try (Options defaults = new Options()) {
      List<byte[]> names = RocksDB.listColumnFamilies(defaults, manifest.getParent().toString());
      if (names.isEmpty()) { // also if the file cannot be read at all
        throw new CorruptedDataException("The file %s is damaged: it is not a list of files".formatted(manifest));
      }
      return names.stream().map(name -> new ColumnFamilyDescriptor(name, options.records())).toList();
    }
  }
}
