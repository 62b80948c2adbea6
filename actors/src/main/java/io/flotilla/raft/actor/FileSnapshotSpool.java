package io.flotilla.raft.actor;

import io.flotilla.os.PrivateFolders;
import io.flotilla.persistence.StoredContent;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/** Collects a snapshot in a file. The file is not synced, because the leader sends the snapshot again after a crash. */
public final class FileSnapshotSpool implements SnapshotSpool {
  private final Path file;
  /** Of the first {@link #writtenBytes} bytes. The snapshot store would give damaged content a valid checksum. */
  private CRC32C checksum = new CRC32C();
  private long writtenBytes;

  /** Writes to {@code file}. Its folder is created with the first chunk. */
  public FileSnapshotSpool(Path file) {
    this.file = file;
  }

  @Override
  public long write(long offset, byte[] data) throws IOException {
    PrivateFolders.create(file.toAbsolutePath().getParent());
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      if (offset > channel.size()) {
        throw new IOException("%s ends at %d, before the chunk at %d".formatted(file, channel.size(), offset));
      }
      channel.truncate(offset);
      if (offset != writtenBytes) {
        checksum = checksumOfFile();
        writtenBytes = offset;
      }
      channel.position(offset);
      ByteBuffer buffer = ByteBuffer.wrap(data);
      while (buffer.hasRemaining()) {
        channel.write(buffer);
      }
      checksum.update(data);
      writtenBytes += data.length;
      return writtenBytes;
    }
  }

  @Override
  public StoredContent content() throws IOException {
    if (checksumOfFile().getValue() != checksum.getValue()) {
      throw new IOException("The file %s is damaged: it differs from the snapshot that was received".formatted(file));
    }
    return new FileContent(file, Files.size(file));
  }

  private CRC32C checksumOfFile() throws IOException {
    CRC32C crc = new CRC32C();
    try (InputStream in = new CheckedInputStream(Files.newInputStream(file), crc)) {
      in.transferTo(OutputStream.nullOutputStream());
    }
    return crc;
  }

  @Override
  public void clear() throws IOException {
    Files.deleteIfExists(file);
  }

  private record FileContent(Path file, long sizeBytes) implements StoredContent {
    @Override
    public InputStream open(long offsetBytes) throws IOException {
      FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
      channel.position(offsetBytes);
      return Channels.newInputStream(channel);
    }
  }
}
