package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.CompactionStep;
import io.flotilla.persistence.CorruptedDataException;
import io.flotilla.persistence.RecordDatabase;
import io.flotilla.persistence.SnapshotFiles;
import java.io.IOError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.rocksdb.Checkpoint;
import org.rocksdb.FlushOptions;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.MutableDBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** The records of one replica, in a RocksDB of their own. */
final class RocksRecordDatabase implements RecordDatabase {
  private final RocksRecords node;
  private final RecordOptions options;
  private final Path folder;
  private final GuardedRocks database;
  private final RangeParts parts = new RangeParts();
  private final CompactionPass compaction;
  /** Those of the latest checkpoint, or of the snapshot that was opened. */
  private SnapshotChecksums checksums;
  private volatile long sizeBytes;
  private volatile boolean compactsByItself = true;

  RocksRecordDatabase(RocksRecords node, RecordOptions options, Path folder, SnapshotChecksums checksums, RocksDB rocks) {
    this.node = node;
    this.options = options;
    this.folder = folder;
    this.checksums = checksums;
    this.compaction = new CompactionPass(node.reserve());
    this.database = new GuardedRocks(rocks, folder);
    this.sizeBytes = database.read(RocksRecordDatabase::sizeOf);
  }

  @Override
  public byte[] get(byte[] key) {
    return database.read(rocks -> rocks.get(key));
  }

  @Override
  public byte[][] getAll(List<byte[]> keys) {
    return ParallelReads.readAll(keys, this::get);
  }

  @Override
  public Reader read(byte[] start, byte[] end) {
    return new RocksReader(database, start, end, false);
  }

  @Override
  public Reader readAndCache(byte[] start, byte[] end) {
    return new RocksReader(database, start, end, true);
  }

  @Override
  public List<Part> parts(byte[] start, byte[] end) {
    return database.read(rocks -> parts.of(rocks, start, end));
  }

  /** Dropping a file can uncover older values of its keys, so the range is deleted too. */
  @Override
  public void clear(byte[] start, byte[] end) throws IOException {
    database.use("write", rocks -> {
      rocks.deleteFilesInRanges(rocks.getDefaultColumnFamily(), List.of(start, end), false);
      rocks.deleteRange(options.writes(), start, end);
      return null;
    });
  }

  @Override
  public void write(List<Change> changes) throws IOException {
    database.use("write", rocks -> {
      try (WriteBatch batch = new WriteBatch(bytesInBatch(changes))) {
        for (Change change : changes) {
          if (change.value().isPresent()) {
            batch.put(change.key(), change.value().get());
          } else {
            batch.delete(change.key());
          }
        }
        rocks.write(options.writes(), batch);
      }
      return null;
    });
  }

  /** A batch that grows copies all that it has. */
  private static int bytesInBatch(List<Change> changes) {
    return Math.clamp(changes.stream().mapToLong(SortedWrite::sizeOf).sum(), 0, Integer.MAX_VALUE);
  }

  @Override
  public void writeSorted(Iterator<Change> changes) throws IOException {
    byte[] highestKey = database.use("write", rocks -> rocks.getLiveFilesMetaData().stream().map(LiveFileMetaData::largestKey)
        .max(Arrays::compareUnsigned).orElse(new byte[0]));
    new SortedWrite(this, highestKey).write(changes);
  }

  /** Puts all earlier writes into tables. */
  void flush() throws IOException {
    database.use("write", rocks -> {
      try (FlushOptions waiting = new FlushOptions().setWaitForFlush(true)) {
        rocks.flush(waiting);
      }
      return null;
    });
  }

  @Override
  public SnapshotFiles checkpoint() throws IOException {
    Path target = node.folders().newPath("checkpoint");
    flush();
    sizeBytes = database.use("write", rocks -> {
      try (Checkpoint checkpoint = Checkpoint.create(rocks)) {
        checkpoint.createCheckpoint(target.toString());
      }
      return sizeOf(rocks);
    });
    parts.forgetFiles();
    try {
      checksums = SnapshotChecksums.write(target, checksums);
    } catch (IOException e) {
      node.folders().delete(target);
      throw e;
    }
    return node.filesIn(target);
  }

  @Override
  public CompactionStep compact() throws IOException {
    return database.use("compact", compaction::step);
  }

  private static long sizeOf(RocksDB rocks) throws RocksDBException {
    return rocks.getLongProperty("rocksdb.live-sst-files-size");
  }

  @Override
  public long sizeBytes() {
    return sizeBytes;
  }

  void limitOpenFiles(int limit) throws IOException {
    database.use("configure", rocks -> {
      rocks.setDBOptions(MutableDBOptions.builder().setMaxOpenFiles(limit).build());
      return null;
    });
  }

  void compactByItself(boolean isAllowed) throws IOException {
    if (isAllowed != compactsByItself) {
      compactsByItself = isAllowed; // RocksDB uses an option even if a full disk keeps it from saving that option.
      database.use("configure", rocks -> {
        rocks.setOptions(MutableColumnFamilyOptions.builder().setDisableAutoCompactions(!isAllowed).build());
        return null;
      });
    }
  }

  int countTables() {
    return database.read(rocks -> rocks.getLiveFilesMetaData().size());
  }

  /** Reads all tables. RocksDB's checksums also find damage that is older than ours. */
  void verifyChecksums() throws IOException {
    try {
      checksums.verifyTables(folder);
    } catch (CorruptedDataException damage) {
      throw new IOError(damage);
    }
    database.use("verify", rocks -> {
      rocks.verifyChecksum();
      return null;
    });
  }

  @Override
  public void close() {
    if (database.close()) {
      node.onClosed(this, folder);
    }
  }
}
