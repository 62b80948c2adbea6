package io.flotilla.cli.common;

import io.flotilla.text.RawText;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The process and the log files of one node of a local cluster. */
public record LocalNode(NodesFile.Entry entry, ProcessHandle process) {
  /** Two readings of one process's start time can differ by the resolution of the system clock. */
  private static final Duration START_TOLERANCE = Duration.ofSeconds(2);

  private static final int LAST_LINES = 15;

  /**
   * Finds the process of an entry, if it is still running. The pid is not enough, because the system may have reused it.
   * A node is known by its arguments, or by its start time if its folder has been renamed. The start time alone would
   * not do, because Linux shifts it with each step of the clock.
   */
  public static Optional<LocalNode> running(Path folder, NodesFile.Entry entry) {
    return ProcessHandle.of(entry.pid())
        .map(process -> new LocalNode(entry, process))
        .filter(LocalNode::isAlive)
        .filter(node -> node.hasConfigurationIn(folder) || node.hasRecordedStartTime());
  }

  /** The main class and the first arguments of a node. Its configuration file follows them. */
  public static List<String> argumentsBeforeConfiguration(String id) {
    return List.of("io.flotilla.node.NodeMain", "--id", id, "--config");
  }

  public boolean isAlive() {
    return Processes.isAlive(process);
  }

  public String id() {
    return entry.id();
  }

  private boolean hasConfigurationIn(Path folder) {
    List<String> command = Processes.commandLine(process);
    List<String> before = argumentsBeforeConfiguration(id());
    int start = Collections.indexOfSubList(command, before);
    if (start < 0 || start + before.size() == command.size()) {
      return false;
    }
    try {
      return Files.isSameFile(Path.of(command.get(start + before.size())), NodeConfig.fileOf(folder, id()));
    } catch (IOException | InvalidPathException _) {
      return false;
    }
  }

  private boolean hasRecordedStartTime() {
    Instant recorded = Instant.ofEpochMilli(entry.startedMillis());
    Optional<Instant> start = process.info().startInstant();
    return start.isPresent() && Duration.between(start.get(), recorded).abs().compareTo(START_TOLERANCE) <= 0;
  }

  /** The node's current log file. Older ones are in the same folder. */
  public static Path logFile(Path folder, String id) {
    return folder.resolve("logs").resolve(id + ".log");
  }

  /** The output of a node's JVM. If a node ended unexpectedly, the reason is here. */
  public static Path outputFile(Path folder, String id) {
    return folder.resolve("logs").resolve(id + ".out");
  }

  /** The failure of a node that ended before it was ready. The message contains the last lines of its output. */
  public static CommandFailedException endedWhileStarting(Path folder, String id) {
    return new CommandFailedException("%s exited while starting. Its last output:%n  %s%nIts log is %s".formatted(id,
        String.join(System.lineSeparator() + "  ", lastOutput(folder, id)), logFile(folder, id)));
  }

  private static List<String> lastOutput(Path folder, String id) {
    try {
      List<String> lines = RawText.of(Files.readAllBytes(outputFile(folder, id))).lines().toList();
      return lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size());
    } catch (IOException e) {
      return List.of("(" + e.getMessage() + ")");
    }
  }
}
