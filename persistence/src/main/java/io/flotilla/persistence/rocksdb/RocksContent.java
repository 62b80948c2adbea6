package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.CorruptedDataException;
import io.flotilla.persistence.SizedInput;
import io.flotilla.persistence.StoredContent;
import java.io.ByteArrayInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.Supplier;

/** The content of a saved snapshot. Reads one chunk at a time from the database, and verifies its checksum. */
final class RocksContent implements StoredContent {
  private final RocksDatabase database;
  private final String snapshot;
  private final SnapshotManifest manifest;

  /** Creates the content. {@code snapshot} is its name in exceptions. */
  RocksContent(RocksDatabase database, String snapshot, SnapshotManifest manifest) {
    this.database = database;
    this.snapshot = snapshot;
    this.manifest = manifest;
  }

  @Override
  public long sizeBytes() {
    return manifest.sizeBytes();
  }

  @Override
  public InputStream open(long offsetBytes) {
    if (offsetBytes < 0 || offsetBytes > sizeBytes()) {
      throw new IllegalArgumentException("offset %d is not within [0, %d]".formatted(offsetBytes, sizeBytes()));
    }
    return new SizedInput(chunksFrom(offsetBytes), sizeBytes() - offsetBytes);
  }

  private InputStream chunksFrom(long offsetBytes) {
    return new InputStream() {
      private InputStream chunk = InputStream.nullInputStream();
      private long offset = offsetBytes;

      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
      }

      @Override
      public int read(byte[] target, int start, int length) throws IOException {
        if (chunk.available() == 0 && offset < sizeBytes()) {
          chunk = openChunk(offset);
        }
        int count = chunk.read(target, start, length);
        offset += Math.max(0, count);
        return count;
      }
    };
  }

  /** The rest of a chunk, from a position in the whole content on. */
  private InputStream openChunk(long offset) throws IOException {
    int number = (int) (offset / ContentWriter.CHUNK_BYTES);
    int start = (int) (offset % ContentWriter.CHUNK_BYTES);
    Supplier<String> where = () -> "%s, chunk %d of %s".formatted(database.directory(), number, snapshot);
    try {
      byte[] key = manifest.isIngested() ? KeyLayout.chunk(manifest.contentId(), number) : KeyLayout.smallContent(manifest.contentId());
      Optional<byte[]> record = manifest.isIngested() ? database.getContent(key) : database.get(key);
      if (record.isEmpty()) {
        throw new FileNotFoundException(where.get() + " is no longer there");
      }
      byte[] chunk = Checksum.verify(where, key, record.get());
      if (start >= chunk.length) {
        throw new CorruptedDataException("it is shorter than the manifest says");
      }
      return new ByteArrayInputStream(chunk, start, chunk.length - start);
    } catch (CorruptedDataException e) {
      throw new IOException("Cannot read %s: %s".formatted(where.get(), e.getMessage()), e);
    }
  }
}
