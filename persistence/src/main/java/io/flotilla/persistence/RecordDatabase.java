package io.flotilla.persistence;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * The records that one replica keeps on disk, ordered by the unsigned bytes of their keys. Only a {@link #checkpoint}
 * survives a restart. One thread may write while others read. All methods except {@link #sizeBytes} block.
 *
 * <p>A failed read throws an {@link java.io.IOError}, so that no caller takes it for the failure of one command. If a
 * file is damaged, every method throws that error, and its cause is a {@link CorruptedDataException} with the file's name.
 * A write that throws an {@link IOException} may have happened in part, and can be repeated.
 */
public interface RecordDatabase extends AutoCloseable {
  /** Sets a key, or deletes it if there is no value. */
  record Change(byte[] key, Optional<byte[]> value) {}

  /** Adjacent keys from {@code first} on, which need not be a key. The numbers are estimates. */
  record Part(byte[] first, long keys, long sizeBytes) {}

  /** Sees the records as they were when it was opened. It keeps their files on the disk until it is closed. */
  interface Reader extends KeyCursor<byte[]>, AutoCloseable {
    /** About how many deleted keys the latest move has had to pass. */
    long passedDeletions();

    @Override
    void close();
  }

  /** The value of the key, or null. */
  byte[] get(byte[] key);

  /** What {@link #get} returns for each key. The reads may overlap. */
  default byte[][] getAll(List<byte[]> keys) {
    return keys.stream().map(this::get).toArray(byte[][]::new);
  }

  /** Opens a reader of the keys from {@code start} to before {@code end}. */
  Reader read(byte[] start, byte[] end);

  /** The same, but what it reads enters the cache, like the result of {@link #get}. */
  default Reader readAndCache(byte[] start, byte[] end) {
    return read(start, end);
  }

  /**
   * Divides the keys from {@code start} to before {@code end} into parts, in key order, without reading them. Keys
   * may be left out, and deleted ones may count. So the result must not decide whether a range has keys.
   */
  List<Part> parts(byte[] start, byte[] end);

  /** Deletes the keys from {@code start} to before {@code end}, and drops the files that have no others. */
  void clear(byte[] start, byte[] end) throws IOException;

  void write(List<Change> changes) throws IOException;

  /** Writes changes that come in the order of their keys. They may be too many to be in the heap together. */
  default void writeSorted(Iterator<Change> changes) throws IOException {
    List<Change> all = new ArrayList<>();
    changes.forEachRemaining(all::add);
    write(all);
  }

  /**
   * Rewrites some files without their deleted and overwritten records. Checkpoints and readers keep the former files.
   * So the caller must replace its checkpoint between two steps.
   */
  CompactionStep compact() throws IOException;

  /** Makes all writes durable, and returns files that have exactly the current records. Nothing large is copied. */
  SnapshotFiles checkpoint() throws IOException;

  /** The size of the files at the latest checkpoint, or when the database was opened. */
  long sizeBytes();

  /** Waits for calls in progress, closes all readers, and deletes what no checkpoint has. Later calls fail. */
  @Override
  void close();
}
