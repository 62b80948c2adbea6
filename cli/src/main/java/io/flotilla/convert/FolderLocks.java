package io.flotilla.convert;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/** The locks that a running node holds. They keep nodes and other conversions out, also after a folder is renamed. */
final class FolderLocks implements AutoCloseable {
  private final List<FileChannel> files = new ArrayList<>();

  /** Locks a data folder, without writing to it. */
  void lock(Path folder) throws IOException {
    Path file = folder.resolve("LOCK");
    files.add(FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE));
    if (!tryLock(files.getLast())) {
      String holder = Files.readString(file, StandardCharsets.ISO_8859_1);
      String pid = holder.isEmpty() ? "" : " (pid " + holder + ")";
      throw new IOException(("%s is in use by a node%s or by another conversion. Stop all nodes first; "
          + "'flotilla down' stops those of a local cluster").formatted(folder, pid));
    }
  }

  private static boolean tryLock(FileChannel file) throws IOException {
    try {
      return file.tryLock() != null;
    } catch (OverlappingFileLockException _) {
      return false; // this process holds the lock
    }
  }

  @Override
  public void close() throws IOException {
    for (FileChannel file : files) {
      file.close();
    }
  }
}
