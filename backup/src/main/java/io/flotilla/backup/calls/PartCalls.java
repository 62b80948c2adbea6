package io.flotilla.backup.calls;

import io.flotilla.backup.BackupHeader;
import io.flotilla.files.namespace.Piece;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.SortedMap;

/** The calls about a backup's file, its parts and the pieces of its objects. Thread-safe. */
public interface PartCalls {
  /** {@code hasData} has all parts that the cluster can save or load. */
  record Cluster(String id, SortedMap<String, Boolean> hasData) {}

  record Loaded(long records, boolean isDone, List<Piece> missing) {}

  /** It is renewed until it is closed. */
  interface Pin extends AutoCloseable {
    @Override
    void close();
  }

  Cluster cluster() throws IOException;

  /** The file of a new backup, which replaces an unfinished one with this id. If the backup fails, the stream breaks off. */
  InputStream download(String id, BackupChoice choice) throws IOException;

  /** Keeps the bytes of the backup's objects. The node sets the pin when it reaches the files. */
  Pin keepPin(String id);

  byte[] bytesOf(List<Piece> slices) throws IOException;

  /** Lets the cluster remember its last backup. */
  void noteBackup(BackupHeader header) throws IOException;

  Loaded load(String part, String backup, long after, List<byte[]> records, boolean isLast) throws IOException;

  /** The body has pieces, each followed by its bytes. */
  void storePieces(String backup, byte[] body) throws IOException;

  /** Opens the nodes that await a restore. */
  void open() throws IOException;
}
