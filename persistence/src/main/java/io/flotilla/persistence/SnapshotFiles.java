package io.flotilla.persistence;

import java.io.IOException;
import java.util.SortedMap;

/** The files of a {@link RecordDatabase} that belong to a snapshot. They never change. Methods block. Thread-safe. */
public interface SnapshotFiles {
  /** The size of each file in bytes, by its name. */
  SortedMap<String, Long> sizes() throws IOException;

  /** Reads exactly {@code length} bytes of a file. */
  byte[] read(String name, long offset, int length) throws IOException;

  /** Opens a database that begins with these records. Writes to it do not change the snapshot. */
  RecordDatabase open() throws IOException;
}
