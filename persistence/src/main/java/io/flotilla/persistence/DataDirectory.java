package io.flotilla.persistence;

import io.flotilla.codec.Level;
import io.flotilla.os.PrivateFolders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's data folder, locked by this process. The file {@code FORMAT} contains the node's id and the format version. A lock on the file
 * {@code LOCK} keeps other processes out. A node opens this folder before it starts an actor system with {@code flotilla.persistence.directory},
 * and closes it after the system has terminated.
 */
public final class DataDirectory implements AutoCloseable, FolderLevel {
  /** The format of a new folder, which is that of level 1. {@link #raiseTo} changes it. */
  public static final int FORMAT_VERSION = 2;

  private static final Logger LOG = LoggerFactory.getLogger(DataDirectory.class);
  static final String LOCK_FILE = "LOCK";
  /** What a node creates, replaces and deletes in its folder, apart from the database. */
  private static final List<String> OWN_NAMES = List.of("reserve", "spool", "mapreduce", "mapreduce-jobs", "access-token", "files",
      "http-address", "quarantine", "journal");
  private static final int MAX_HOLDER_BYTES = 64;
  /** The real paths of the folders that this JVM has locked. Closing a second channel to a lock file would release its lock. */
  private static final Set<Path> LOCKED = ConcurrentHashMap.newKeySet();

  /** This process must not use the folder. The message gives the folder, the expected value and the actual one. */
  public static final class RefusedException extends RuntimeException {
    RefusedException(Path path, String why) {
      super("The data folder " + path + " is refused: " + why);
    }
  }

  private final Path path;
  private final Path realPath;
  private final FileChannel lockFile;
  private final FileLock lock;
  private final byte[] formerHolder;
  private volatile FormatFile format;

  private DataDirectory(Path path, Path realPath, FileChannel lockFile, FileLock lock, byte[] formerHolder, FormatFile format) {
    this.path = path;
    this.realPath = realPath;
    this.lockFile = lockFile;
    this.lock = lock;
    this.formerHolder = formerHolder;
    this.format = format;
  }

  /**
   * Locks the folder. Creates it if it does not exist, so that only its owner can enter it.
   *
   * @throws RefusedException the folder belongs to another node, has another format, is damaged, or is locked by another process. Nothing in it
   *     was changed, but a missing file {@code LOCK} was created
   * @throws UncheckedIOException the folder cannot be read or written
   */
  public static DataDirectory open(Path path, String nodeId) {
    try {
      PrivateFolders.create(path);
      refuseForeignFiles(path);
      DataDirectory opened = lockOnce(path, nodeId);
      PrivateFolders.warningFor(path).ifPresent(warning -> LOG.warn("{}", warning));
      return opened;
    } catch (IOException e) {
      throw new UncheckedIOException("The data folder " + path + " cannot be used: " + e, e);
    }
  }

  /** The level of a folder, even while its node runs. Empty if no node has used the folder. */
  public static Optional<Integer> levelOf(Path path) throws IOException {
    return Files.exists(path.resolve(FormatFile.NAME)) ? Optional.of(FormatFile.read(path).level()) : Optional.empty();
  }

  public Path path() {
    return path;
  }

  @Override
  public int level() {
    return format.level();
  }

  @Override
  public int creatorLevel() {
    return format.creatorLevel();
  }

  @Override
  public synchronized void raiseTo(int level) {
    if (level <= format.level()) {
      return;
    }
    FormatFile raised = format.withLevel(level);
    try {
      raised.write(path);
    } catch (IOException e) {
      throw new UncheckedIOException("The data folder %s cannot be raised to level %d: %s".formatted(path, level, e), e);
    }
    format = raised;
  }

  /** Unlocks the folder and restores the previous content of the lock file. So a folder that was refused later in the start stays unchanged. */
  @Override
  public void close() {
    try {
      write(lockFile, formerHolder);
      lock.release();
      lockFile.close();
    } catch (IOException e) {
      throw new UncheckedIOException("The lock on " + path + " cannot be released: " + e, e);
    } finally {
      LOCKED.remove(realPath);
    }
  }

  /** A new folder may have other files, such as {@code lost+found}, but none that the node would later replace or delete. */
  private static void refuseForeignFiles(Path path) {
    if (Files.exists(path.resolve(FormatFile.NAME)) || isInUse(path.resolve("rocksdb"))) {
      return;
    }
    OWN_NAMES.stream().filter(name -> isInUse(path.resolve(name))).findFirst().ifPresent(name -> {
      throw new RefusedException(path, "it belongs to no node yet, and a node would replace the '%s' in it".formatted(name));
    });
  }

  /** An empty folder may be the mount point of another disk. */
  private static boolean isInUse(Path file) {
    String[] content = file.toFile().list();
    return content == null ? Files.exists(file) : Stream.of(content).anyMatch(name -> !name.equals("lost+found"));
  }

  private static FormatFile readOrMark(Path path, String nodeId) throws IOException {
    if (!Files.exists(path.resolve(FormatFile.NAME))) {
      if (isInUse(path.resolve("rocksdb"))) {
        throw new RefusedException(path, "it contains a database, but no file " + FormatFile.NAME + " with the id of its node");
      }
      new FormatFile(nodeId, Level.FIRST, Level.HIGHEST).write(path);
    }
    FormatFile format = FormatFile.read(path);
    if (!format.nodeId().equals(nodeId)) {
      throw new RefusedException(path, "it belongs to node '%s', this is node '%s'".formatted(format.nodeId(), nodeId));
    }
    return format;
  }

  private static DataDirectory lockOnce(Path path, String nodeId) throws IOException {
    Path realPath = path.toRealPath();
    if (!LOCKED.add(realPath)) {
      throw new RefusedException(path, "process %s uses it".formatted(ProcessHandle.current().pid()));
    }
    try {
      return lock(path, realPath, nodeId);
    } catch (IOException | RuntimeException e) {
      LOCKED.remove(realPath);
      throw e;
    }
  }

  /** Only the process with the lock reads the marker. Otherwise two nodes could both find a new folder, and each mark it as its own. */
  private static DataDirectory lock(Path path, Path realPath, String nodeId) throws IOException {
    FileChannel file = FileChannel.open(
        path.resolve(LOCK_FILE), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    try {
      Optional<FileLock> lock = tryLock(file, false);
      if (lock.isEmpty()) {
        throw new RefusedException(path, "process %s uses it".formatted(holder(file)));
      }
      FormatFile format = readOrMark(path, nodeId);
      byte[] formerHolder = read(file);
      write(file, Long.toString(ProcessHandle.current().pid()).getBytes(StandardCharsets.US_ASCII));
      return new DataDirectory(path, realPath, file, lock.get(), formerHolder, format);
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }

  static Optional<FileLock> tryLock(FileChannel file, boolean isShared) throws IOException {
    try {
      return Optional.ofNullable(file.tryLock(0, Long.MAX_VALUE, isShared));
    } catch (OverlappingFileLockException e) {
      return Optional.empty(); // locked by another instance in this process
    }
  }

  static String holder(FileChannel file) throws IOException {
    String written = new String(read(file), StandardCharsets.US_ASCII);
    return written.isEmpty() ? "(unknown)" : written;
  }

  private static byte[] read(FileChannel file) throws IOException {
    ByteBuffer content = ByteBuffer.allocate((int) Math.min(file.size(), MAX_HOLDER_BYTES));
    file.read(content, 0);
    return Arrays.copyOf(content.array(), content.position());
  }

  private static void write(FileChannel file, byte[] content) throws IOException {
    file.truncate(0);
    file.write(ByteBuffer.wrap(content), 0);
  }
}
