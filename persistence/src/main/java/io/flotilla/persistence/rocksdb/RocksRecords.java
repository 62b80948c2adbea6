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
    return openWorking(Files.createDirectory(folders.newPath("database")), (shared, folder) -> {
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
    if (Files.notExists(snapshot.resolve("CURRENT"))) {
      throw new IOError(new CorruptedDataException("The file %s is missing".formatted(snapshot.resolve("CURRENT"))));
    }
    Path copy = Files.createDirectory(folders.newPath("database"));
    try {
      for (Path file : RecordFolders.list(snapshot)) {
        Path target = copy.resolve(file.getFileName());
        if (!(file.toString().endsWith(".sst") && maybeLink(target, file))) {
          Files.copy(file, target);
        }
      }
    } catch (IOException e) {
      folders.delete(copy);
      throw e;
    }
    return openWorking(copy, RocksDB::open);
  }

  /** Returns false if the file system has no hard links. There, RocksDB's checkpoints copy their files too. */
  private static boolean maybeLink(Path link, Path file) {
    try {
      Files.createLink(link, file);
      return true;
    } catch (IOException | UnsupportedOperationException _) {
      return false;
    }
  }

  /** Changes no file. */
  RocksRecordDatabase openReadOnly(Path folder) throws IOException {
    return open(folder, RocksDB::openReadOnly, readOnly);
  }

  private RecordDatabase openWorking(Path folder, Opening how) throws IOException {
    try {
      RecordDatabase database = open(folder, how, working);
      shareOpenFiles();
      return database;
    } catch (IOException | IOError e) {
      folders.delete(folder);
      throw e;
    }
  }

  private RocksRecordDatabase open(Path folder, Opening how, List<RocksRecordDatabase> list) throws IOException {
    opening.readLock().lock();
    try {
      if (isClosed) {
        throw new IOException("Cannot open the records in %s: the node is stopping".formatted(folder));
      }
      RecordOptions shared = options();
      RocksRecordDatabase database = new RocksRecordDatabase(this, shared, folder, how.open(shared.database(), folder.toString()));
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
        RocksOptions.LOG.debug("A database keeps its limit of open files: {}", e.toString());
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
