package io.flotilla.cli.common;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/** What the JDK does not tell about processes. Linux shows it in {@code /proc}. On other systems, most answers are empty or false. */
public final class Processes {
  private static final int STATE = 0;
  private static final int GROUP = 2;
  private static final int TERMINAL = 4;
  private static final int THREADS = 17;
  private static final Set<String> ZOMBIE_OR_DEAD = Set.of("Z", "X");

  private Processes() {}

  /**
   * A process that has ended stays in the process table as a zombie until its parent reads its exit status. The parent of an orphan may be a
   * process that never does this, such as the first process of a container.
   */
  public static boolean isAlive(ProcessHandle process) {
    // The JDK is asked last. Otherwise a zombie that is reaped between the two checks would pass both.
    return stat(process).filter(Processes::hasEnded).isEmpty() && process.isAlive();
  }

  /** The state is only that of the first thread. Until the last thread has ended, the process holds its ports and file locks. */
  private static boolean hasEnded(List<String> stat) {
    return ZOMBIE_OR_DEAD.contains(stat.get(STATE)) && Integer.parseInt(stat.get(THREADS)) <= 1;
  }

  public static OptionalLong groupOf(ProcessHandle process) {
    return field(process, GROUP).stream().mapToLong(Long::parseLong).findFirst();
  }

  /** Whether this process has a controlling terminal. */
  public static boolean hasTerminal() {
    return field(ProcessHandle.current(), TERMINAL).filter(device -> !device.equals("0")).isPresent();
  }

  /** Whether the process was started with this {@code NAME=VALUE}. */
  public static boolean hasInEnvironment(ProcessHandle process, String variable) {
    return read(process, "environ").filter(all -> ("\0" + all).contains("\0" + variable + "\0")).isPresent();
  }

  /** The program and its arguments. On Linux, the JDK has no arguments if they are longer than a page of memory. */
  public static List<String> commandLine(ProcessHandle process) {
    Optional<String> bytes = read(process, "cmdline");
    if (bytes.isPresent()) {
      return List.of(new String(bytes.get().getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8).split("\0"));
    }
    ProcessHandle.Info info = process.info();
    return Stream.concat(info.command().stream(), info.arguments().stream().flatMap(Stream::of)).toList();
  }

  /** The path of a program. */
  public static Optional<String> onPath(String program) {
    return Stream.of(System.getenv().getOrDefault("PATH", "/usr/bin:/bin").split(File.pathSeparator, -1))
        .map(folder -> new File(folder.isEmpty() ? "." : folder, program)).filter(File::canExecute).map(File::getPath).findFirst();
  }

  private static Optional<String> field(ProcessHandle process, int number) {
    return stat(process).map(fields -> fields.get(number));
  }

  /** The fields that follow the program's name, which is in parentheses. */
  private static Optional<List<String>> stat(ProcessHandle process) {
    return read(process, "stat").filter(line -> !line.isEmpty())
        .map(line -> List.of(line.substring(line.lastIndexOf(')') + 2).split(" ", -1)));
  }

  private static Optional<String> read(ProcessHandle process, String file) {
    try {
      return Optional.of(Files.readString(Path.of("/proc", Long.toString(process.pid()), file), StandardCharsets.ISO_8859_1));
    } catch (IOException _) {
      return Optional.empty();
    }
  }
}
