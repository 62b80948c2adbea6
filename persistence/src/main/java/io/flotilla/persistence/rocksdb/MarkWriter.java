package io.flotilla.persistence.rocksdb;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * Overwrites the {@link WrittenMark} after each synced write. The mark itself is not synced, because a second sync would double the
 * time of a write. It survives the end of the process. A power failure may leave an older mark, which is still true. For the same
 * reason, a failure to write it is only logged. Thread-safe.
 */
final class MarkWriter {
  private final Path directory;
  private final RocksDB rocks;
  private final List<ColumnFamilyHandle> families;
  private Optional<RandomAccessFile> file = Optional.empty();
  private WrittenMark mark = WrittenMark.NONE;
  /** Rises whenever RocksDB begins a log or changes its tables. */
  private long knownVersion = -1;
  private long currentLog;
  private boolean hasWarned;

  MarkWriter(Path directory, RocksDB rocks, List<ColumnFamilyHandle> families) {
    this.directory = directory;
    this.rocks = rocks;
    this.families = families;
  }

  /** Writes the batch, and then the mark. The options must ask for a sync. */
  synchronized void write(WriteOptions options, WriteBatch batch) throws RocksDBException {
    long sequenceAfter = rocks.getLatestSequenceNumber() + batch.count() + 1;
    rocks.write(options, batch);
    try {
      maybeLookAtFiles();
      store(mark.withLog(currentLog, sequenceAfter));
    } catch (IOException | RocksDBException e) {
      warn(e);
    }
  }

  /** Writes the last mark, durably. Call this before the database is closed. */
  synchronized void close() {
    try (RandomAccessFile out = open()) {
      maybeLookAtFiles();
      store(mark);
      out.getFD().sync();
    } catch (IOException | RocksDBException e) {
      warn(e);
    }
  }

  private void maybeLookAtFiles() throws IOException, RocksDBException {
    long version = 0;
    for (ColumnFamilyHandle family : families) {
      version += rocks.getLongProperty(family, "rocksdb.current-super-version-number");
    }
    if (version != knownVersion) {
      RocksDB.LiveFiles live = rocks.getLiveFiles(false);
      String manifest = live.files.stream().filter(name -> name.contains("MANIFEST-")).findFirst().orElseThrow();
      mark = mark.withManifest(LogFile.numberOf(Path.of(manifest)), live.manifestFileSize);
      currentLog = newestLogWithWrites();
      knownVersion = version;
    }
  }

  /** Returns 0 if there is none. A flush in the background may have begun a log that has no write yet. */
  private long newestLogWithWrites() throws IOException {
    for (Path log : LogFileCheck.logFiles(directory).reversed()) {
      if (LogFile.hasBegun(log)) {
        return LogFile.numberOf(log);
      }
    }
    return 0;
  }

  private void store(WrittenMark next) throws IOException {
    mark = next;
    RandomAccessFile out = open();
    out.seek(0);
    out.write(next.encode());
  }

  private RandomAccessFile open() throws IOException {
    if (file.isEmpty()) {
      file = Optional.of(new RandomAccessFile(directory.resolve(WrittenMark.FILE).toFile(), "rw"));
    }
    return file.orElseThrow();
  }

  private void warn(Exception failure) {
    if (!hasWarned) {
      RocksOptions.LOG.warn("Could not update {}: {}", directory.resolve(WrittenMark.FILE), failure.toString());
    }
    hasWarned = true;
  }
}
