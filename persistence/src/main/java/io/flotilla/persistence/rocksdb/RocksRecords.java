package io.flotilla.persistence.rocksdb;

import io.flotilla.os.OpenFiles;
import io.flotilla.persistence.CorruptedDataException;
import io.flotilla.persistence.RecordDatabase;
import io.flotilla.persistence.RecordDatabases;
import io.flotilla.persistence.SnapshotFiles;
import java.io.IOError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** The databases with records of one data folder. Before the first one is opened, they cost no thread, memory or folder. */
final class RocksRecords implements RecordDatabases, AutoCloseable {
  /** Each open file needs some native memory outside the cache. */
  private static final int MAX_OPEN_FILES = 1024;

  @FunctionalInterface
  private interface Opening {
    RocksDB open(Options options, String folder) throws RocksDBException;
  }

  private final RecordFolders folders;
  private final long cacheBytes;
  private final DiskReserve reserve;
  /** The databases that can be written. Their folders are deleted when they are closed. */
  private final List<RocksRecordDatabase> working = new CopyOnWriteArrayList<>();
  private final List<RocksRecordDatabase> readOnly = new CopyOnWriteArrayList<>();
  /** Shared while a database is being opened. {@link #close} takes it exclusively, because it frees the options. */
  private final ReadWriteLock opening = new ReentrantReadWriteLock();
  private Optional<RecordOptions> options = Optional.empty();
  private boolean isClosed;

  RocksRecords(Path databaseFolder, long cacheBytes, DiskReserve reserve) {
    this.folders = new RecordFolders(databaseFolder);
    this.cacheBytes = cacheBytes;
    this.reserve = reserve;
  }

  RecordFolders folders() {
    return folders;
  }

  DiskReserve reserve() {
    return reserve;
  }

  /** The size of all working databases. */
  long sizeBytes() {
    return working.stream().mapToLong(RecordDatabase::sizeBytes).sum();
  }

  @Override
  public RecordDatabase create() throws IOException {
    return openWorking(Files.createDirectory(folders.newPath("database")), SnapshotChecksums.NONE, (shared, folder) -> {
      try (Options creating = new Options(shared).setCreateIfMissing(true)) {
        return RocksDB.open(creating, folder);
      }
    });
  }

  @Override
  public Incoming receive() throws IOException {
    return new IncomingFolder(this, folders.newPath("incoming"));
  }

  SnapshotFiles filesIn(Path folder) {
    return new SnapshotFolder(folder, this::openCopy);
  }

  /** Reads all files. Damage is the sender's or the network's, so it is no {@link IOError} of this node. */
  SnapshotFiles verified(Path folder) throws IOException {
    try (RocksRecordDatabase database = openReadOnly(folder)) {
      database.verifyChecksums();
    } catch (IOError damage) {
      throw new IOException("The leader has sent a damaged snapshot. " + damage.getCause().getMessage());
    }
    return filesIn(folder);
  }

  /** Links the table files, which RocksDB never changes, and copies the others. */
  private RecordDatabase openCopy(Path snapshot) throws IOException {
    SnapshotChecksums checksums = check(snapshot);
    Path copy = Files.createDirectory(folders.newPath("database"));
    try {
      for (Path file : RecordFolders.list(snapshot)) {
        Path target = copy.resolve(file.getFileName());
        if (RecordFolders.isTable(file)) {
          RecordFolders.linkOrCopy(file, target);
        } else {
          Files.copy(file, target);
        }
      }
    } catch (IOException e) {
      folders.delete(copy);
      throw e;
    }
    return openWorking(copy, checksums, RocksDB::open);
  }

  /** Verifies a snapshot, except for the content of its tables. Damage is an {@link IOError}. */
  private SnapshotChecksums check(Path snapshot) throws IOException {
    try {
      Optional<SnapshotChecksums> checksums = SnapshotChecksums.read(snapshot);
      if (checksums.isPresent()) {
        checksums.get().verifyQuickly(snapshot);
      } else {
        checkListOfFiles(snapshot);
      }
      return checksums.orElse(SnapshotChecksums.NONE);
    } catch (CorruptedDataException damage) {
      throw new IOError(damage);
    }
  }

  /** For a snapshot of release 1.0.0. A checkpoint has only tables that are in use, so a list that lacks one has lost its end. */
  private void checkListOfFiles(Path snapshot) throws IOException {
    Path manifest = LogFileCheck.currentManifest(snapshot);
    LogFileCheck.verifyWhole(manifest);
    try (RocksRecordDatabase database = open(snapshot, SnapshotChecksums.NONE, RocksDB::openReadOnly, readOnly)) {
      if (database.countTables() < RecordFolders.list(snapshot).stream().filter(RecordFolders::isTable).count()) {
        throw new CorruptedDataException("The file %s is damaged: it does not list all tables of its folder".formatted(manifest));
      }
    }
  }

  /** Changes no file. */
  RocksRecordDatabase openReadOnly(Path folder) throws IOException {
    return open(folder, check(folder), RocksDB::openReadOnly, readOnly);
  }

  private RecordDatabase openWorking(Path folder, SnapshotChecksums checksums, Opening how) throws IOException {
    try {
      RecordDatabase database = open(folder, checksums, how, working);
      shareOpenFiles();
      return database;
    } catch (IOException | IOError e) {
      folders.delete(folder);
      throw e;
    }
  }

  private RocksRecordDatabase open(Path folder, SnapshotChecksums checksums, Opening how, List<RocksRecordDatabase> list)
      throws IOException {
    opening.readLock().lock();
    try {
      if (isClosed) {
        throw new IOException("Cannot open the records in %s: the node is stopping".formatted(folder));
      }
      RecordOptions shared = options();
      RocksRecordDatabase database =
          new RocksRecordDatabase(this, shared, folder, checksums, how.open(shared.database(), folder.toString()));
      list.add(database);
      return database;
    } catch (RocksDBException e) {
      throw GuardedRocks.failure("open", folder, e);
    } finally {
      opening.readLock().unlock();
    }
  }

  private synchronized RecordOptions options() {
    options = options.or(() -> Optional.of(new RecordOptions(cacheBytes)));
    return options.orElseThrow();
  }

  /** The working databases get equal parts of the files that the journal leaves. */
  private void shareOpenFiles() {
    int left = OpenFiles.ofProcess().forDatabase() - RocksOptions.MAX_OPEN_FILES;
    int each = Math.clamp(left / Math.max(1, working.size()), RecordOptions.MIN_OPEN_FILES, MAX_OPEN_FILES);
    for (RocksRecordDatabase database : working) {
      try {
        database.limitOpenFiles(each);
      } catch (IOException | IOError e) {
        RocksOptions.LOG.debug("A database keeps its open-file limit: {}", e.toString());
      }
    }
  }

  /**
   * Without room, only a {@link CompactionPass} may compact. RocksDB's own compactions would take the rest of the disk,
   * because the latest snapshot keeps the files that they replace.
   */
  void followRoom() {
    for (RocksRecordDatabase database : working) {
      try {
        database.compactByItself(reserve.hasRoom());
      } catch (IOException | IOError e) {
        RocksOptions.LOG.debug("A database has not saved its options: {}", e.toString());
      }
    }
  }

  void onClosed(RocksRecordDatabase database, Path folder) {
    readOnly.remove(database);
    if (working.remove(database)) {
      folders.delete(folder);
    }
  }

  /** Closes all databases. */
  @Override
  public void close() {
    opening.writeLock().lock();
    try {
      isClosed = true;
      working.forEach(RecordDatabase::close);
      readOnly.forEach(RecordDatabase::close);
      options.ifPresent(RecordOptions::close);
    } finally {
      opening.writeLock().unlock();
    }
  }
}
