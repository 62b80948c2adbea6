package io.flotilla.persistence.rocksdb;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.rocksdb.CompressionType;
import org.rocksdb.EnvOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileWriter;

/**
 * Writes a snapshot's content in chunks directly into table files, without RocksDB's write buffer and log. {@link #finish} adds the files to the
 * database in one step. So a large snapshot needs only one chunk of memory, each byte is written once, and the journal's writes do not wait.
 * Content that fits into one chunk needs no file: see {@link #single}.
 */
final class ContentWriter extends OutputStream {
  static final int CHUNK_BYTES = 256 << 10;
  private static final long FILE_BYTES = 64 << 20;

  private final RocksDatabase database;
  private final DiskReserve reserve;
  private final Path folder;
  private final long contentId;
  private final byte[] chunk = new byte[CHUNK_BYTES];
  private final List<Path> files = new ArrayList<>();
  private Optional<SstFileWriter> file = Optional.empty();
  private int chunkLength;
  private int chunks;
  private long sizeBytes;

  /** Creates a writer. The content id must never have been used before. Files are created in {@code folder} first. */
  ContentWriter(RocksDatabase database, DiskReserve reserve, Path folder, long contentId) {
    this.database = database;
    this.reserve = reserve;
    this.folder = folder;
    this.contentId = contentId;
  }

  @Override
  public void write(int value) throws IOException {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    int written = 0;
    while (written < length) {
      if (chunkLength == CHUNK_BYTES) {
        putChunk(); // not earlier, because content of one chunk must not create a file
      }
      int part = Math.min(length - written, CHUNK_BYTES - chunkLength);
      System.arraycopy(bytes, offset + written, chunk, chunkLength, part);
      chunkLength += part;
      written += part;
    }
    sizeBytes += length;
  }

  /** Adds the content to the database, and returns its size in bytes. It is durable on return, but no manifest refers to it yet. */
  long finish() throws IOException {
    if (chunks > 0) {
      putChunk();
      finishFile();
      database.ingestContent(files.stream().map(Path::toString).toList());
    }
    return sizeBytes;
  }

  /** The record for content that fits into one chunk. */
  byte[] single(byte[] key) {
    return Checksum.add(key, Arrays.copyOf(chunk, chunkLength));
  }

  /** Releases native memory, and deletes files that were not added to the database. */
  @Override
  public void close() throws IOException {
    file.ifPresent(SstFileWriter::close);
    for (Path path : files) {
      Files.deleteIfExists(path);
    }
  }

  private void putChunk() throws IOException {
    reserve.requireRoomForSnapshot(sizeBytes);
    byte[] key = KeyLayout.chunk(contentId, chunks);
    byte[] record = single(key);
    try {
      SstFileWriter current = file.isPresent() ? file.get() : openFile();
      current.put(key, record);
      chunks++;
      chunkLength = 0;
      if (current.fileSize() >= FILE_BYTES) {
        finishFile();
      }
    } catch (RocksDBException e) {
      throw new IOException("Cannot write " + files.getLast() + ": " + e.getMessage(), e);
    }
  }

  private SstFileWriter openFile() throws RocksDBException {
    Path path = folder.resolve("content-%d-%d.sst".formatted(contentId, files.size()));
    files.add(path);
    // The writer copies the options. Snappy would take several times as long as LZ4.
    try (EnvOptions environment = new EnvOptions();
        Options options = RocksFormat.newOptions(CompressionType.LZ4_COMPRESSION, RocksFormat.newTables().setNoBlockCache(true))) {
      file = Optional.of(new SstFileWriter(environment, options));
    }
    file.get().open(path.toString());
    return file.get();
  }

  private void finishFile() throws IOException {
    if (file.isEmpty()) {
      return;
    }
    try (SstFileWriter finished = file.get()) {
      file = Optional.empty();
      finished.finish();
    } catch (RocksDBException e) {
      throw new IOException("Cannot write " + files.getLast() + ": " + e.getMessage(), e);
    }
  }
}
