package io.flotilla.cli.zookeeper;

import io.flotilla.cli.zookeeper.ZooKeeperFolder.DataFile;
import io.flotilla.text.Quantities;
import io.flotilla.work.CommandFailedException;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.jute.BinaryInputArchive;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.persistence.SnapStream;
import org.apache.zookeeper.server.util.ZxidUtils;

/**
 * Rebuilds ZooKeeper's tree from its latest intact snapshot and the logs after it. ZooKeeper's classes may write, so they
 * get copies. They also skip missing transactions silently, so this class checks that there is no gap.
 */
final class Replay implements Closeable {
  /**
   * ZooKeeper's classes allocate a length of up to twice this before they see a checksum, so a damaged one must fit into the heap.
   * Their default refuses the large znodes of a server that has raised it.
   */
  private static final long MAX_BUFFER_BYTES = Math.min(256 << 20, Runtime.getRuntime().maxMemory() / 16);
  private static final String ADVICE = "Check --log-dir, or use the folder of another server of the ensemble.";

  private final ZooKeeperFolder folder;
  private final String top;
  private final boolean mayLackLastWrites;
  private final Consumer<String> notes;
  private final Path scratch;
  private final Path copies;
  /** That of the latest intact snapshot whose logs could not be replayed. */
  private Optional<CommandFailedException> firstFailure = Optional.empty();

  /** {@code zxid} is that of the last transaction. */
  record Result(ReplayedTree tree, Set<Long> sessions, long zxid) {}

  /** Only the subtree of {@code top} must be whole. {@code notes} gets sentences for the user. */
  Replay(ZooKeeperFolder folder, String top, boolean mayLackLastWrites, Consumer<String> notes) throws IOException {
    if (System.getProperty("jute.maxbuffer") == null) {
      System.setProperty("jute.maxbuffer", Long.toString(MAX_BUFFER_BYTES));
    }
    this.folder = folder;
    this.top = top;
    this.mayLackLastWrites = mayLackLastWrites;
    this.notes = notes;
    scratch = Files.createTempDirectory("flotilla-zk-import-"); // has the mode 0700
    copies = Files.createDirectory(scratch.resolve(ZooKeeperFolder.VERSION_FOLDER));
  }

  /** If a snapshot is damaged or its replay fails, an older one with its logs gives the same tree. */
  Result run() throws IOException, InterruptedException {
    try {
      return fromAnySnapshot().orElseThrow(() -> new CommandFailedException("%s has no intact snapshot. %s".formatted(folder.snapshotFolder(),
          "Check that it is the dataDir from zoo.cfg, or use the folder of another server of the ensemble.")));
    } catch (CommandFailedException last) {
      throw firstFailure.orElse(last); // ZooKeeper may have purged what the older snapshots need. That is not the cause.
    }
  }

  private Optional<Result> fromAnySnapshot() throws IOException, InterruptedException {
    if (folder.logs().isEmpty()) {
      throwUnlessLastWritesMayBeLost(folder.logFolder() + " has no transaction log");
    }
    for (DataFile snapshot : folder.snapshots().reversed()) {
      Optional<Result> result = from(Optional.of(snapshot));
      if (result.isPresent()) {
        return result;
      }
    }
    boolean hasFirstLog = !folder.logs().isEmpty() && follows(0, folder.logs().getFirst().zxid(), 1);
    return hasFirstLog ? from(Optional.empty()) : Optional.empty(); // ZooKeeper 3.4 has no snapshot until its log is long.
  }

  /** Empty if the snapshot is damaged, or if the replay fails. */
  private Optional<Result> from(Optional<DataFile> snapshot) throws IOException, InterruptedException {
    long zxid = snapshot.map(DataFile::zxid).orElse(0L);
    List<DataFile> logs = folder.logsAfter(zxid);
    String source = snapshot.map(DataFile::name).orElse("no snapshot");
    notes.accept("Reading %s and %s ...".formatted(source, Quantities.count(logs.size(), "log")));
    copyOnly(Stream.concat(snapshot.stream(), logs.stream()).toList());
    if (snapshot.isPresent() && !SnapStream.isValidSnapshot(copies.resolve(snapshot.get().name()).toFile())) {
      return skip(snapshot.get(), "it is incomplete");
    }
    for (DataFile log : logs) {
      requireUndamaged(log);
    }
    Run run = new Run(zxid, snapshot.isPresent());
    // On its own thread, because ZooKeeper's classes ignore Ctrl-C.
    FutureTask<Result> task = new FutureTask<>(run::restore);
    Thread.ofPlatform().daemon().name("replay").start(task);
    try {
      return Optional.of(task.get());
    } catch (ExecutionException failed) {
      return switch (failed.getCause()) {
        case CommandFailedException expected -> throw expected;
        case OutOfMemoryError full -> throw full;
        case LinkageError missing -> throw new CommandFailedException("a library cannot be loaded: " + missing, missing);
        case Throwable cause when run.isInSnapshot() -> skip(snapshot.orElseThrow(), reasonOf(cause));
        case Throwable cause -> {
          notes.accept("The replay from %s has failed: %s.".formatted(source, reasonOf(cause)));
          firstFailure = firstFailure.or(() -> Optional.of(new CommandFailedException("a log in %s is damaged after zxid 0x%x: %s. %s"
              .formatted(folder.logFolder(), run.lastZxid, reasonOf(cause), ADVICE), cause)));
          yield Optional.empty();
        }
      };
    }
  }

  /** In an earlier log, a torn record is from a crash that the server has recovered from. */
  private void requireUndamaged(DataFile log) throws IOException {
    LogRecords.Tail tail = LogRecords.tailOf(copies.resolve(log.name()));
    if (tail instanceof LogRecords.Tail.Damaged(long position)) {
      throw new CommandFailedException("%s is damaged at byte %s: data follows a record that cannot be read. %s"
          .formatted(log.path(), position, ADVICE));
    }
    if (tail instanceof LogRecords.Tail.Torn(long position)) {
      if (log.equals(folder.logs().getLast())) {
        throwUnlessLastWritesMayBeLost(log.path() + " ends within a record, as after a crash or an interrupted copy");
      }
      try (FileChannel copy = FileChannel.open(copies.resolve(log.name()), StandardOpenOption.WRITE)) {
        copy.truncate(position); // Otherwise ZooKeeper's classes would trust the record's length.
      }
    }
  }

  /** The latest writes are only in the logs. Without them, the import would silently load an old tree. */
  private void throwUnlessLastWritesMayBeLost(String finding) {
    if (!mayLackLastWrites) {
      throw new CommandFailedException("%s, so the last writes may be missing. %s Or accept the loss with --without-last-writes."
          .formatted(finding, ADVICE));
    }
  }

  private Optional<Result> skip(DataFile snapshot, String reason) {
    notes.accept("%s is damaged: %s.".formatted(snapshot.name(), reason));
    return Optional.empty();
  }

  private String reasonOf(Throwable cause) {
    if (cause instanceof EOFException) {
      return "it is truncated";
    }
    String message = cause.getMessage() == null ? cause.toString() : cause.getMessage();
    if (message.startsWith(BinaryInputArchive.UNREASONBLE_LENGTH)) {
      return "a length must be at most %s, or needs a larger heap (%s)".formatted(Quantities.bytes(2L * BinaryInputArchive.maxBuffer), message);
    }
    return message.startsWith("Not able to find valid snapshots") ? "its content or its checksum is wrong"
        : message.replace(copies + "/", "");
  }

  /** A new leader begins its epoch at 1. {@code maxNewEpoch} is the highest epoch that may begin here. */
  private static boolean follows(long previous, long next, long maxNewEpoch) {
    boolean beginsEpoch = ZxidUtils.getCounterFromZxid(next) == 1 && ZxidUtils.getEpochFromZxid(next) <= maxNewEpoch;
    return next <= previous + 1 || beginsEpoch;
  }

  /** One call of ZooKeeper's classes. */
  private final class Run {
    private final FileTxnSnapLog files = new FileTxnSnapLog(scratch.toFile(), scratch.toFile());
    private final ReplayedTree tree = new ReplayedTree();
    private final long snapshotZxid;
    private final boolean hasSnapshot;
    private long lastZxid;

    Run(long snapshotZxid, boolean hasSnapshot) throws IOException {
      this.snapshotZxid = snapshotZxid;
      this.lastZxid = snapshotZxid;
      this.hasSnapshot = hasSnapshot;
    }

    Result restore() throws IOException {
      Map<Long, Integer> sessions = new ConcurrentHashMap<>();
      FileTxnSnapLog.PlayBackListener listener = (header, _, _) -> onTransaction(header.getZxid());
      if (hasSnapshot) {
        files.restore(tree, sessions, listener);
      } else {
        files.fastForwardFromEdits(tree, sessions, listener);
      }
      requireNoGapBefore(Long.MAX_VALUE);
      if (haveLogsEndedEarlier()) {
        throwUnlessLastWritesMayBeLost("the logs in %s end before snapshot.%x".formatted(folder.logFolder(), snapshotZxid));
      }
      tree.requireAcls(top);
      return new Result(tree, sessions.keySet(), lastZxid);
    }

    /** The server has then written its logs elsewhere. The first zxid of an epoch is no transaction, so it proves nothing. */
    private boolean haveLogsEndedEarlier() {
      return lastZxid == snapshotZxid && ZxidUtils.getCounterFromZxid(snapshotZxid) != 0 && files.getLastLoggedZxid() < snapshotZxid;
    }

    boolean isInSnapshot() {
      return hasSnapshot && files.getLastSnapshotInfo() == null;
    }

    private void onTransaction(long zxid) {
      if (!follows(lastZxid, zxid, Long.MAX_VALUE)) {
        throw lacking(zxid - 1);
      }
      if (zxid > lastZxid + 1) {
        requireNoGapBefore(zxid);
      }
      lastZxid = Math.max(lastZxid, zxid);
    }

    /**
     * The logs do not show where an epoch ends. But the name of each snapshot proves a transaction, and so does the end
     * of the loaded one, because ZooKeeper goes on writing during a snapshot.
     */
    private void requireNoGapBefore(long nextZxid) {
      Stream<Long> endOfSnapshot = Stream.ofNullable(tree.getDigestFromLoadedSnapshot()).map(DataTree.ZxidDigest::getZxid);
      Optional<Long> missing = Stream.concat(endOfSnapshot, folder.snapshots().stream().map(DataFile::zxid))
          .filter(zxid -> ZxidUtils.getCounterFromZxid(zxid) != 0) // The first zxid of an epoch is no transaction.
          .filter(zxid -> lastZxid < zxid && zxid < nextZxid).max(Long::compare);
      if (missing.isPresent()) {
        throw lacking(missing.get());
      }
    }

    private CommandFailedException lacking(long upTo) {
      return new CommandFailedException("the logs in %s lack the transactions after zxid 0x%x, up to 0x%x. %s"
          .formatted(folder.logFolder(), lastZxid, upTo, ADVICE));
    }
  }

  private void copyOnly(List<DataFile> files) throws IOException, InterruptedException {
    deleteCopies();
    for (DataFile file : files) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      try {
        Files.copy(file.path(), copies.resolve(file.name())).toFile().setWritable(true); // The original may be read-only.
      } catch (FileSystemException failure) {
        if (!Files.isReadable(file.path())) {
          throw failure;
        }
        throw new CommandFailedException(("cannot copy %s to %s: %s. JDK_JAVA_OPTIONS=-Djava.io.tmpdir=FOLDER chooses "
            + "another place.").formatted(file.path(), scratch.getParent(), failure.getReason()), failure);
      }
    }
  }

  private void deleteCopies() throws IOException {
    try (Stream<Path> files = Files.list(copies)) {
      for (Path file : files.toList()) {
        Files.deleteIfExists(file);
      }
    }
  }

  @Override
  public void close() throws IOException {
    deleteCopies();
    Files.delete(copies);
    Files.delete(scratch);
  }
}
