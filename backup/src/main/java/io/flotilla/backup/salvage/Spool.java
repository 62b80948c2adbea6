package io.flotilla.backup.salvage;

import io.flotilla.codec.RecordCodec;
import io.flotilla.kv.SavedKey;
import io.flotilla.os.TemporaryFolder;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** Keeps ranges of keys in a temporary file, because the ranges of the groups alternate in a backup. */
public final class Spool implements Closeable {
  private static final RecordCodec<Entry> CODEC = RecordCodec.of(Entry.class);
  private static final int BUFFER_BYTES = 64 << 10;

  record Entry(SavedKey key) {}

  /** Consecutive keys in the file. */
  record Section(long offsetBytes, long keys, long highestRevision) {
    Section with(SavedKey key) {
      return new Section(offsetBytes, keys + 1, Math.max(highestRevision, key.revision()));
    }
  }

  /** Receives the keys of a section. */
  interface Sink {
    void accept(SavedKey key) throws IOException;
  }

  private final Path folder;
  private final FileChannel file;
  private final DataOutputStream out;
  private long sizeBytes;
  private Section current = new Section(0, 0, 0);

  /** Creates the file in this folder. */
  public Spool(Path folder) throws IOException {
    this.folder = folder;
    file = TemporaryFolder.openNameless(folder);
    out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(file), BUFFER_BYTES));
  }

  /**
   * Adds a key to the current section. No key may be added after the first {@link #read}.
   *
   * @throws UncheckedIOException the disk is full or has failed
   */
  void add(SavedKey key) {
    byte[] encoded = CODEC.encode(new Entry(key));
    try {
      out.writeInt(encoded.length);
      out.write(encoded);
    } catch (IOException e) {
      throw new UncheckedIOException(failure(e));
    }
    sizeBytes += Integer.BYTES + encoded.length;
    current = current.with(key);
  }

  /** Returns the current section, and begins the next one. */
  Section endSection() throws IOException {
    try {
      out.flush();
    } catch (IOException e) {
      throw failure(e);
    }
    Section ended = current;
    current = new Section(sizeBytes, 0, 0);
    return ended;
  }

  void read(Section section, Sink sink) throws IOException {
    DataInputStream in = new DataInputStream(
        new BufferedInputStream(Channels.newInputStream(file.position(section.offsetBytes)), BUFFER_BYTES));
    for (long left = section.keys; left > 0; left--) {
      sink.accept(CODEC.decode(in.readNBytes(in.readInt())).key());
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }

  private IOException failure(IOException cause) {
    return new IOException("cannot write a temporary copy of the keys in %s: %s".formatted(folder, cause.getMessage()),
        cause);
  }
}
