package io.flotilla.persistence;

import io.flotilla.persistence.DataDirectory.RefusedException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;

/** The data folder of a stopped node, which is only read. No node can start in it until it is closed. */
public final class StoppedFolder implements AutoCloseable {
  private final String nodeId;
  /** Empty for a copy without the file {@code LOCK}, which a running node always has. */
  private final Optional<FileChannel> lockFile;

  private StoppedFolder(String nodeId, Optional<FileChannel> lockFile) {
    this.nodeId = nodeId;
    this.lockFile = lockFile;
  }

  /**
   * Locks the folder, without writing to it.
   *
   * @throws RefusedException it is no data folder, has a format that this program cannot read, or its node is running
   */
  public static StoppedFolder open(Path path) throws IOException {
    if (!Files.readAttributes(path, BasicFileAttributes.class).isDirectory()) {
      throw new RefusedException(path, "it is not a folder");
    }
    if (Files.notExists(path.resolve(FormatFile.NAME))) {
      throw new RefusedException(path, "it has no file %s, which the folder of each node has".formatted(FormatFile.NAME));
    }
    String nodeId = FormatFile.read(path).nodeId();
    Path lock = path.resolve(DataDirectory.LOCK_FILE);
    return new StoppedFolder(nodeId, Files.notExists(lock) ? Optional.empty() : Optional.of(lockShared(path, lock)));
  }

  /** A shared lock needs no right to write, and conflicts with the lock of a node. */
  private static FileChannel lockShared(Path path, Path lock) throws IOException {
    FileChannel file = FileChannel.open(lock, StandardOpenOption.READ);
    try {
      if (DataDirectory.tryLock(file, true).isEmpty()) {
        throw new RefusedException(path, "process %s uses it; stop its node first".formatted(DataDirectory.holder(file)));
      }
      return file;
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }

  public String nodeId() {
    return nodeId;
  }

  @Override
  public void close() throws IOException {
    if (lockFile.isPresent()) {
      lockFile.get().close();
    }
  }
}
