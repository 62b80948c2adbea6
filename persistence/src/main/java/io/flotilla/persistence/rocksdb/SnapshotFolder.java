package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.RecordDatabase;
import io.flotilla.persistence.SnapshotFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;

/** The files of a snapshot in a folder of their own: a checkpoint of RocksDB. */
record SnapshotFolder(Path path, Opener opener) implements SnapshotFiles {
  /** A running node opens a copy of the folder, and a salvage the folder itself. */
  @FunctionalInterface
  interface Opener {
    RecordDatabase open(Path folder) throws IOException;
  }

  @Override
  public SortedMap<String, Long> sizes() throws IOException {
    SortedMap<String, Long> sizes = new TreeMap<>();
    for (Path file : RecordFolders.list(path)) {
      sizes.put(file.getFileName().toString(), Files.size(file));
    }
    return sizes;
  }

  @Override
  public byte[] read(String name, long offset, int length) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.resolve(name).toFile(), "r")) {
      byte[] bytes = new byte[length];
      file.seek(offset);
      file.readFully(bytes);
      return bytes;
    }
  }

  @Override
  public RecordDatabase open() throws IOException {
    return opener.open(path);
  }
}
