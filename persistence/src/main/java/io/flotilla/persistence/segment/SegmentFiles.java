package io.flotilla.persistence.segment;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** The numbered files of the segments, and the {@link SyncMark}. Thread-safe. */
public interface SegmentFiles {
  /** The unit of writes, which direct I/O requires. */
  int BLOCK_BYTES = 4096;

  /** A file that is open for writing. Not thread-safe. */
  interface Output extends Closeable {
    /** Writes whole blocks, from a buffer outside the heap that is aligned to a block. */
    void write(ByteBuffer blocks, long position) throws IOException;

    void sync() throws IOException;
  }

  List<Long> numbers() throws IOException;

  /** The file's path, for messages. */
  String placeOf(long number);

  long sizeOf(long number) throws IOException;

  /** Creates an empty file, and the folder if necessary. Neither is durable before {@link #syncNames}. */
  void create(long number) throws IOException;

  void syncNames() throws IOException;

  Output open(long number) throws IOException;

  /**
   * Fills the start of the array.
   *
   * @param isOpen whether an {@link Output} may be writing other parts of the file
   * @throws java.io.EOFException the file is too short
   */
  void read(long number, boolean isOpen, int position, byte[] into, int length) throws IOException;

  /** Whether a copy of the folder shares the file, so that it must not be overwritten. */
  boolean hasOtherLinks(long number) throws IOException;

  void delete(long number) throws IOException;

  /** No bytes if there is no mark. */
  byte[] readMark() throws IOException;

  /** Does not sync. A failure is only logged, because an older mark is still true. */
  void writeMark(byte[] mark);

  /** Closes the mark's file. */
  void close();
}
