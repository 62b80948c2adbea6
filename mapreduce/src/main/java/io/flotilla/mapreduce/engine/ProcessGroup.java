package io.flotilla.mapreduce.engine;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.apache.commons.io.IOUtils;

/**
 * A child and the processes that it starts. They run at a low priority, and end together. Each part depends on a program of the
 * system, and is left out if that program is missing.
 *
 * @param tag a random number that each of the processes has as its {@code RLIMIT_RSS}. Linux ignores that limit, but passes it on
 *     and shows it. So it identifies even a daemon that has left its parent, its session and its environment
 */
record ProcessGroup(long tag) {
  /** Far above any real memory, because some programs size their caches by that limit. */
  private static final long MIN_TAG = 1L << 61;
  /** If the machine runs out of memory, the kernel kills these processes before the node. */
  private static final String OOM_SCORE = "1000";
  /** A tenth of the node's weight. With less, a JVM could not even start on a busy machine. */
  private static final String NICENESS = "10";
  private static final String SETSID = "setsid";
  /**
   * With autogroups, Linux divides the CPU among sessions first, so the session needs the low priority too. Linux refuses
   * more than ten such changes in a second. Then the guard waits until its input ends. A child that has lost its node
   * gets a second to kill the descendants that have left the group.
   */
  private static final String GUARD = """
      for try in 1 2 3 4 5 6 7 8 9; do echo "$2" > "/proc/$1/autogroup" && break; sleep 0.1; done
      read -r nothing
      kill -0 "$1" && sleep 1
      kill -s KILL -- "-$1"
      """;

  static ProcessGroup create() {
    return new ProcessGroup(ThreadLocalRandom.current().nextLong(MIN_TAG, 2 * MIN_TAG));
  }

  /** The words before a child's command. Each of these programs replaces itself with the next one. */
  List<String> prefix() {
    List<List<String>> programs =
        new ArrayList<>(List.of(List.of(SETSID), List.of("nice", "-n", NICENESS), List.of("ionice", "-t", "-c", "2", "-n", "7")));
    if (canTag()) {
      programs.add(List.of("prlimit", "--rss=" + tag));
    }
    return programs.stream().filter(words -> isInstalled(words.getFirst())).flatMap(List::stream).toList();
  }

  /** A process cannot raise a limit that an operator has set. */
  private static boolean canTag() {
    return LinuxProcess.of(ProcessHandle.current().pid()).map(node -> node.rssLimit() == LinuxProcess.UNLIMITED).orElse(false);
  }

  /** {@code child} is the child's pid. Its session also has the processes that have changed the tag. */
  boolean contains(long child, LinuxProcess process) {
    return process.pid() == child || process.session() == child || process.rssLimit() == tag;
  }

  /** Kills all processes except the child. Repeats the search, because a process may start another one before it is killed. */
  void killOthers(long child) {
    Set<Long> seen = new HashSet<>(Set.of(child));
    boolean hasKilled = true;
    while (hasKilled) {
      hasKilled = false;
      for (long pid : LinuxProcess.allPids()) {
        if (seen.add(pid) && LinuxProcess.of(pid).filter(process -> contains(child, process)).isPresent()) {
          // A process that has already ended may have left a successor.
          hasKilled |= ProcessHandle.of(pid).map(ProcessHandle::destroyForcibly).orElse(true);
        }
      }
    }
  }

  /**
   * Starts a shell that kills the child's whole group when the child or the node ends, even by SIGKILL. Call it once the child is
   * ready. Before that, the child may still be in the node's session.
   */
  static void guard(Process child) throws IOException {
    try {
      Files.writeString(Path.of("/proc", Long.toString(child.pid()), "oom_score_adj"), OOM_SCORE, StandardOpenOption.WRITE);
    } catch (IOException _) {
      // The child has ended, or this is not Linux.
    }
    if (isInstalled(SETSID) && isInstalled("sh")) {
      Process guard = new ProcessBuilder(SETSID, "sh", "-c", GUARD, "flotilla-guard", Long.toString(child.pid()), NICENESS)
          .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
      var _ = child.onExit().thenRun(() -> IOUtils.closeQuietly(guard.getOutputStream()));
    }
  }

  private static boolean isInstalled(String program) {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .map(folder -> new File(folder, program)).anyMatch(file -> file.isAbsolute() && file.canExecute());
  }
}
