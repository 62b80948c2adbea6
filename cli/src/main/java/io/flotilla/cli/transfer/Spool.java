package io.flotilla.cli.transfer;

import io.flotilla.kv.Key;
import io.flotilla.kv.KvLimits;
import io.flotilla.os.TemporaryFolder;
import io.flotilla.work.CommandFailedException;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The checked keys of an import, in a temporary file that can be read many times. A pipe could be read only once, and a
 * file could change between the check and the writes.
 */
final class Spool implements Closeable {
  /** Half of what nodes accept by default. A larger batch would delay the writes of other clients for longer. */
  static final long BATCH_BYTES = 512 << 10;

  private static final int BUFFER_BYTES = 64 << 10;

  /** Reads the entries in the order of the input. */
  static final class Cursor {
    private final DataInputStream in;
    private long left;

    private Cursor(InputStream file, long count) {
      in = new DataInputStream(new BufferedInputStream(file, BUFFER_BYTES));
      left = count;
    }

    boolean hasNext() {
      return left > 0;
    }

    Entry next() throws IOException {
      left--;
      return new Entry(in.readUTF(), new Key(in.readNBytes(in.readInt())), in.readNBytes(in.readInt()),
          in.readBoolean() ? Optional.of(Duration.ofMillis(in.readLong())) : Optional.empty());
    }

    /** Only the last entry may take it beyond {@link #BATCH_BYTES}. */
    List<Entry> nextBatch() throws IOException {
      List<Entry> batch = new ArrayList<>();
      long bytes = 0;
      while (hasNext() && batch.size() < KvLimits.MAX_BATCH_STEPS && bytes < BATCH_BYTES) {
        batch.add(next());
        bytes += batch.getLast().sizeBytes();
      }
      return batch;
    }
  }

  private final Path folder;
  private final FileChannel file;
  private final DataOutputStream out;
  private long count;
  private long sizeBytes;

  Spool(Path folder) {
    this.folder = folder;
    file = openIn(folder);
    out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(file), BUFFER_BYTES));
  }

  /** Must not be called after {@link #read}. */
  void add(Entry entry) {
    try {
      out.writeUTF(entry.place());
      write(entry.key().utf8());
      write(entry.value());
      out.writeBoolean(entry.ttl().isPresent());
      if (entry.ttl().isPresent()) {
        out.writeLong(entry.ttl().get().toMillis());
      }
      count++;
      sizeBytes += entry.sizeBytes();
    } catch (IOException e) {
      throw failureIn(folder, e);
    }
  }

  long count() {
    return count;
  }

  /** Of all keys and values. */
  long sizeBytes() {
    return sizeBytes;
  }

  /** Starts at the first entry. An earlier cursor must no longer be used. */
  Cursor read() throws IOException {
    try {
      out.flush();
    } catch (IOException e) {
      throw failureIn(folder, e);
    }
    return new Cursor(Channels.newInputStream(file.position(0)), count);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }

  private void write(byte[] bytes) throws IOException {
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  static FileChannel openIn(Path folder) {
    try {
      return TemporaryFolder.openNameless(folder);
    } catch (IOException e) {
      throw failureIn(folder, e);
    }
  }

  static CommandFailedException failureIn(Path folder, IOException cause) {
    String reason = cause instanceof FileSystemException refused ? CommandFailedException.describe(refused)
        : cause.getMessage();
    return new CommandFailedException("cannot write a temporary file in %s: %s; set TMPDIR to another folder"
        .formatted(folder, reason), cause);
  }
}
