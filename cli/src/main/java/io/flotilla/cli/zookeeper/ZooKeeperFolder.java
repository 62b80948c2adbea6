package io.flotilla.cli.zookeeper;

import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The files of a ZooKeeper server. This class only reads.
 *
 * @param snapshots the oldest first
 * @param logs likewise
 */
record ZooKeeperFolder(Path snapshotFolder, Path logFolder, List<DataFile> snapshots, List<DataFile> logs) {
  static final String VERSION_FOLDER = "version-2";

  private static final Pattern SNAPSHOT = Pattern.compile("snapshot\\.([0-9a-f]{1,15}|[0-7][0-9a-f]{15})(\\.gz|\\.snappy)?");
  private static final Pattern LOG = Pattern.compile("log\\.([0-9a-f]{1,15}|[0-7][0-9a-f]{15})");

  /** {@code zxid} is in the name: the last one before a snapshot, or the first one in a log. */
  record DataFile(Path path, long zxid, long sizeBytes, FileTime modified) {
    String name() {
      return path.getFileName().toString();
    }
  }

  /** Accepts ZooKeeper's {@code dataDir} and {@code dataLogDir}, or the folders {@code version-2} in them. */
  static ZooKeeperFolder open(Path dataDir, Optional<Path> logDir) throws IOException {
    Path snapshotFolder = filesIn(dataDir);
    ZooKeeperFolder folder = list(snapshotFolder, logDir.isPresent() ? filesIn(logDir.get()) : snapshotFolder);
    if (folder.snapshots.isEmpty() && folder.logs.isEmpty()) {
      throw new CommandFailedException(("%s has no snapshot and no log of ZooKeeper: must be the dataDir from zoo.cfg, "
          + "which has the folder %s").formatted(dataDir, VERSION_FOLDER));
    }
    folder.requireStopped();
    return folder;
  }

  private static Path filesIn(Path folder) {
    if (!Files.isDirectory(folder)) {
      throw new CommandFailedException(folder + (Files.exists(folder) ? " is not a folder" : " does not exist"));
    }
    return Files.isDirectory(folder.resolve(VERSION_FOLDER)) ? folder.resolve(VERSION_FOLDER) : folder;
  }

  private static ZooKeeperFolder list(Path snapshotFolder, Path logFolder) throws IOException {
    return new ZooKeeperFolder(snapshotFolder, logFolder, list(snapshotFolder, SNAPSHOT), list(logFolder, LOG));
  }

  private static List<DataFile> list(Path folder, Pattern names) throws IOException {
    List<DataFile> files = new ArrayList<>();
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
      for (Path file : entries) {
        Matcher name = names.matcher(file.getFileName().toString());
        if (name.matches()) {
          files.add(new DataFile(file, Long.parseLong(name.group(1), 16), Files.size(file), Files.getLastModifiedTime(file)));
        }
      }
    }
    return files.stream().sorted(Comparator.comparingLong(DataFile::zxid).thenComparing(DataFile::name)).toList();
  }

  /** The logs that may have transactions after this zxid. */
  List<DataFile> logsAfter(long zxid) {
    int begunBefore = (int) logs.stream().filter(log -> log.zxid() <= zxid + 1).count();
    return logs.subList(Math.max(0, begunBefore - 1), logs.size());
  }

  /** ZooKeeper takes no lock. But it keeps its latest log open, which Linux shows for the processes of the same user. */
  private void requireStopped() throws IOException {
    if (logs.isEmpty()) {
      return;
    }
    Path latest = logs.getLast().path().toRealPath();
    Optional<ProcessHandle> server = ProcessHandle.allProcesses()
        .filter(process -> !process.equals(ProcessHandle.current()))
        .filter(process -> process.info().command().filter(command -> command.endsWith("/java")).isPresent())
        .filter(process -> hasOpen(process, latest)).findAny();
    if (server.isPresent()) {
      throw new CommandFailedException("ZooKeeper is still running: the process %s has %s open. Stop it first."
          .formatted(server.get().pid(), latest));
    }
  }

  private static boolean hasOpen(ProcessHandle process, Path file) {
    try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(Path.of("/proc", Long.toString(process.pid()), "fd"))) {
      for (Path descriptor : descriptors) {
        if (leadsTo(descriptor, file)) {
          return true;
        }
      }
      return false;
    } catch (IOException | DirectoryIteratorException _) {
      return false; // Another system, another user, or the process has ended.
    }
  }

  private static boolean leadsTo(Path descriptor, Path file) {
    try {
      return Files.readSymbolicLink(descriptor).equals(file);
    } catch (IOException _) {
      return false; // It was closed meanwhile.
    }
  }

  /** Notices a server of another user or machine, if it writes. */
  void requireUnchanged() throws IOException {
    if (!list(snapshotFolder, logFolder).equals(this)) {
      throw new CommandFailedException("ZooKeeper is still running: its files have changed during the import. Stop it first.");
    }
  }
}
