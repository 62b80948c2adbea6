package io.flotilla.persistence.rocksdb;

import io.flotilla.os.PrivateFolders;
import io.flotilla.persistence.CompactionStep;
import io.flotilla.persistence.CorruptedDataException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * The RocksDB of the node's journal and snapshots, with two column families. Records on disk have others ({@link RocksRecords}). A lock prevents the
 * use of native memory after {@link #close}. This class does not know events and snapshots. Thread-safe.
 *
 * <p>Every method throws {@link CorruptedDataException} if RocksDB finds a wrong checksum, {@link UncheckedIOException} if the disk fails, and
 * {@link IllegalStateException} after {@link #close}.
 */
final class RocksDatabase implements AutoCloseable {
  /** Receives the entries of a scan. Returns whether to continue. */
  @FunctionalInterface
  interface EntryVisitor {
    boolean visit(byte[] key, byte[] value);
  }

  private enum Access { WRITE, READ, READ_DAMAGED }

  private static final byte[] CONTENT_NAME = "snapshot-content".getBytes(StandardCharsets.UTF_8);

  private final Path directory;
  private final RocksOptions options;
  private final WriteOptions writeOptions;
  private final RocksDB rocks;
  private final ColumnFamilyHandle records;
  private final ColumnFamilyHandle content;
  private final BlobFiles blobs;
  /** Empty unless writes are synced. Otherwise the mark could reach the disk before the write. */
  private final Optional<MarkWriter> marks;

  /** Shared by readers and writers. {@link #close} takes it exclusively, because it frees native memory. */
  private final ReadWriteLock inUse = new ReentrantReadWriteLock();
  private final boolean readOnly;
  private boolean closed;

  private RocksDatabase(
      Path directory, RocksOptions options, boolean fsync, boolean readOnly, RocksDB rocks, List<ColumnFamilyHandle> families) {
    this.directory = directory;
    this.options = options;
    this.writeOptions = new WriteOptions().setSync(fsync);
    this.readOnly = readOnly;
    this.rocks = rocks;
    this.records = families.get(0);
    this.content = families.get(1);
    this.blobs = new BlobFiles(rocks);
    this.marks = fsync && !readOnly ? Optional.of(new MarkWriter(directory, rocks, families)) : Optional.empty();
  }

  /**
   * Opens the database, or creates it. If a crash has torn the end of the write-ahead log, that end is dropped. Any other damage is reported
   * before anything is changed.
   *
   * @throws CorruptedDataException a file is damaged. The message names it
   * @throws UncheckedIOException the folder cannot be used, or another process uses it
   */
  static RocksDatabase open(PersistenceSettings settings) {
    return open(settings, _ -> { });
  }

  /** The same with an additional check, which reads the verified database before anything is changed. It does not run for a new one. */
  static RocksDatabase open(PersistenceSettings settings, Consumer<RocksDatabase> check) {
    return open(settings, Access.WRITE, check);
  }

  /** Like {@link #open}, for a database that exists. No file is changed, and writes fail. */
  static RocksDatabase openReadOnly(PersistenceSettings settings) {
    return open(settings, Access.READ, _ -> { });
  }

  /** Like {@link #openReadOnly}, but finds damage only when it is read. The write-ahead log ends at its first damaged record. */
  static RocksDatabase openDamaged(PersistenceSettings settings) {
    return open(settings, Access.READ_DAMAGED, _ -> { });
  }

  private static RocksDatabase open(PersistenceSettings settings, Access access, Consumer<RocksDatabase> check) {
    boolean readOnly = access != Access.WRITE;
    Path directory = folderIn(settings.directory());
    NativeLibrary.load(settings.directory());
    RocksOptions options = new RocksOptions(settings);
    boolean opened = false;
    try {
      PrivateFolders.create(settings.directory());
      PrivateFolders.create(directory);
      if (access == Access.READ_DAMAGED) {
        options.database().setParanoidChecks(false); // Otherwise one missing table would make all others unreadable.
      } else {
        DatabaseCheck.verify(directory, options, (verified, handles) -> {
          RocksDatabase borrowed = new RocksDatabase(directory, options, false, true, verified, handles);
          try (borrowed.writeOptions) {
            check.accept(borrowed);
          }
        });
      }
      List<ColumnFamilyHandle> families = new ArrayList<>();
      List<ColumnFamilyDescriptor> descriptors = List.of(
          new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, options.records()),
          new ColumnFamilyDescriptor(CONTENT_NAME, options.content()));
      RocksDB rocks = readOnly ? RocksDB.openReadOnly(options.database(), directory.toString(), descriptors, families)
          : RocksDB.open(options.database(), directory.toString(), descriptors, families);
      opened = true;
      return new RocksDatabase(directory, options, settings.fsync(), readOnly, rocks, families);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot use the folder " + directory + ": " + e, e);
    } catch (RocksDBException e) {
      throw failure("open", directory, e);
    } finally {
      if (!opened) {
        options.close();
      }
    }
  }

  static Path folderIn(Path dataFolder) {
    return dataFolder.resolve("rocksdb");
  }

  Path directory() {
    return directory;
  }

  Optional<byte[]> get(byte[] key) {
    return using("read", () -> Optional.ofNullable(rocks.get(records, key)));
  }

  /** A chunk of ingested content; empty if the content was dropped. */
  Optional<byte[]> getContent(byte[] key) {
    return using("read", () -> Optional.ofNullable(rocks.get(content, options.contentReads(), key)));
  }

  /** Visits the records from {@code first} to {@code last} in key order, until the visitor stops the scan. */
  void scan(byte[] first, byte[] last, EntryVisitor visitor) {
    visit(first, last, RocksIterator::seekToFirst, RocksIterator::next, visitor);
  }

  /** Like {@link #scan}, but from {@code last} down to {@code first}. */
  void scanBackwards(byte[] first, byte[] last, EntryVisitor visitor) {
    visit(first, last, RocksIterator::seekToLast, RocksIterator::prev, visitor);
  }

  /** Without the bounds, the iterator would walk over the deleted events beyond them, and load the next value. */
  private void visit(byte[] first, byte[] last, Consumer<RocksIterator> begin, Consumer<RocksIterator> move, EntryVisitor visitor) {
    if (Arrays.compareUnsigned(first, last) > 0) {
      return;
    }
    using("read", () -> {
      try (Slice start = new Slice(first); Slice end = new Slice(Arrays.copyOf(last, last.length + 1));
          ReadOptions bounded = RocksOptions.newScan().setIterateLowerBound(start).setIterateUpperBound(end);
          RocksIterator iterator = rocks.newIterator(records, bounded)) {
        begin.accept(iterator);
        while (iterator.isValid() && visitor.visit(iterator.key(), iterator.value())) {
          move.accept(iterator);
        }
        iterator.status(); // throws if damage ended the iteration, which otherwise looks like the normal end
      }
      return null;
    });
  }

  /** Writes the whole batch or nothing. It is durable on return if {@code fsync} is on. */
  void write(WriteBatch batch) {
    using("write", () -> {
      if (marks.isPresent() && batch.count() > 0) {
        marks.get().write(writeOptions, batch);
      } else {
        rocks.write(writeOptions, batch);
      }
      return null;
    });
  }

  /** Writes a batch of its own. It is durable on return, with all earlier writes, even if {@code fsync} is off. */
  void writeDurably(GroupSyncWriter.Operation operation) {
    try (WriteBatch batch = new WriteBatch()) {
      operation.addTo(batch);
      write(batch);
    } catch (RocksDBException e) {
      throw failure("write", directory, e);
    }
    if (marks.isEmpty()) {
      sync();
    }
  }

  /** Makes all earlier writes durable, even if {@code fsync} is off. */
  void sync() {
    using("write", () -> {
      rocks.syncWal();
      return null;
    });
  }

  /** Writes a consistent copy to a folder that does not exist yet. Its tables are hard links. */
  void checkpoint(Path folder) {
    using("copy", () -> {
      try (Checkpoint checkpoint = Checkpoint.create(rocks)) {
        checkpoint.createCheckpoint(folder.toString());
      }
      return null;
    });
  }

  /** Adds finished table files to the content, all or none. The files are moved, not copied. */
  void ingestContent(List<String> files) {
    using("write", () -> {
      try (IngestExternalFileOptions ingestion = new IngestExternalFileOptions().setMoveFiles(true)) {
        rocks.ingestExternalFile(content, files, ingestion);
      }
      return null;
    });
  }

  /** Drops the content with this id. Its files contain nothing else, so their space is freed immediately. */
  void dropContent(long contentId) {
    using("write", () -> {
      List<byte[]> range = List.of(KeyLayout.chunk(contentId, 0), KeyLayout.chunk(contentId, Integer.MAX_VALUE));
      rocks.deleteFilesInRanges(content, range, true);
      return null;
    });
  }

  /** The size of the records that the next flush writes, at most. */
  long unflushedBytes() {
    return using("read", () -> rocks.getLongProperty(records, "rocksdb.cur-size-all-mem-tables"));
  }

  /** The size of the records' tables and blob files. */
  long flushedBytes() {
    return using("read", () -> rocks.getLongProperty(records, "rocksdb.live-sst-files-size")
        + rocks.getLongProperty(records, "rocksdb.live-blob-file-size"));
  }

  /** Takes the next step of a pass over the records. */
  CompactionStep compact(CompactionPass pass) {
    return using("compact", () -> pass.step(rocks));
  }

  /** See {@link BlobFiles#follow}. */
  void useBlobFiles(boolean isWanted, boolean hasRoom) {
    using("configure", () -> {
      blobs.follow(isWanted, hasRoom);
      return null;
    });
  }

  /** See {@link BlobFiles#reclaim}. */
  CompactionStep reclaimBlobFiles(DiskReserve reserve) {
    return using("compact", () -> blobs.reclaim(reserve));
  }

  /** The ids of all content that was ingested and not dropped. */
  List<Long> contentIds() {
    return using("read", () -> rocks.getLiveFilesMetaData().stream()
        .filter(file -> Arrays.equals(file.columnFamilyName(), CONTENT_NAME))
        .map(LiveFileMetaData::smallestKey)
        .map(KeyLayout::contentId)
        .distinct()
        .toList());
  }

  /**
   * Waits for calls in progress, writes all buffered data to files with checksums, and closes the database. So the next start finds damage to
   * any byte. Later calls fail.
   */
  @Override
  public void close() {
    inUse.writeLock().lock();
    try {
      if (closed) {
        return;
      }
      closed = true;
      if (!readOnly) {
        flush();
      }
      marks.ifPresent(MarkWriter::close);
      records.close();
      content.close();
      rocks.close();
      writeOptions.close();
      options.close();
    } finally {
      inUse.writeLock().unlock();
    }
  }

  private void flush() {
    try (FlushOptions waiting = new FlushOptions().setWaitForFlush(true)) {
      rocks.flush(waiting, records);
    } catch (RocksDBException e) {
      // Nothing is lost: the write-ahead log still contains all data.
      RocksOptions.LOG.warn("Could not flush {} before closing: {}", directory, e.getMessage());
    }
  }

  @FunctionalInterface
  private interface Call<T> {
    T run() throws RocksDBException;
  }

  private <T> T using(String action, Call<T> call) {
    inUse.readLock().lock();
    try {
      if (closed) {
        throw new IllegalStateException("The database " + directory + " is closed");
      }
      return call.run();
    } catch (RocksDBException e) {
      RuntimeException failure = failure(action, directory, e);
      throw failure instanceof CorruptedDataException ? BlobFileCheck.locate(e, rocks, directory).orElse(failure) : failure;
    } finally {
      inUse.readLock().unlock();
    }
  }

  private static RuntimeException failure(String action, Path directory, RocksDBException e) {
    String message = "Cannot %s the database %s: %s".formatted(action, directory, e.getMessage());
    Status status = e.getStatus();
    return (status != null && status.getCode() == Status.Code.Corruption) || BlobFileCheck.isMissingFile(e)
        ? new CorruptedDataException(message, e)
        : new UncheckedIOException(message, new IOException(e.getMessage(), e));
  }
}
