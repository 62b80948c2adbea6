package io.flotilla.persistence;

import java.io.IOException;

/** The place where the replicas of a node keep records on disk. Methods block. Thread-safe. */
public interface RecordDatabases {
  /** Collects the files of another node's snapshot. Its methods must not be called concurrently. */
  interface Incoming {
    /**
     * Adds bytes to the end of a file, which the first call creates.
     *
     * @throws IOException the disk failed, or no database has a file with such a name
     */
    void append(String name, byte[] bytes) throws IOException;

    /** Makes the files durable, and verifies their checksums. */
    SnapshotFiles finish() throws IOException;

    /** Deletes the files, unless a snapshot store has taken them. */
    void discard();
  }

  /** Creates an empty database. */
  RecordDatabase create() throws IOException;

  Incoming receive() throws IOException;
}
