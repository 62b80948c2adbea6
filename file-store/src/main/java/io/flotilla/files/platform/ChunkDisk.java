package io.flotilla.files.platform;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** A node's files, by the ids of their chunks. A user's key is never part of a path. Thread-safe. */
public interface ChunkDisk {

  /** A file that one thread writes. Gaps between the written ranges read as zeros. */
  interface NewFile extends AutoCloseable {
    void write(int position, byte[] bytes, int length) throws IOException;

    /** Makes everything written so far durable. */
    void sync() throws IOException;

    @Override
    void close() throws IOException;
  }

  /** A file that no reader sees yet. Closing it before {@link #publish} deletes it, and so does a restart. */
  interface Replacement extends NewFile {
    /** Makes this the chunk's file, atomically and durably. It does not sync the content. */
    void publish() throws IOException;
  }

  /** Creates the chunk's file, whose name is durable at once. Fails if the file exists. */
  NewFile create(long chunk) throws IOException;

  Replacement replace(long chunk) throws IOException;

  /**
   * Returns the number of bytes read, which is less than {@code length} only at the end of the file.
   *
   * @throws NoSuchFileException if the node has no file of this chunk
   */
  int read(long chunk, int position, byte[] into, int offset, int length) throws IOException;

  /** The same for several buffers, which it fills in turn. */
  int read(long chunk, int position, ByteBuffer[] into) throws IOException;

  /** The position after the file's last byte. */
  long length(long chunk) throws IOException;

  NavigableSet<Long> list() throws IOException;

  void delete(long chunk) throws IOException;

  /** A small text beside the chunks. */
  Optional<String> readNote(String name) throws IOException;

  /** Atomic and durable. */
  void writeNote(String name, String text) throws IOException;

  long capacityBytes() throws IOException;

  long freeBytes() throws IOException;

  /** Begins a small write with a sync, and does not block. The result is done once the disk has answered. */
  CompletionStage<?> probe();

  /** Frees what the probes use. Does not block. */
  void close();
}
