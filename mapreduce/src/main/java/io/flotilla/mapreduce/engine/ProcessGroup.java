package io.flotilla.mapreduce.engine;

import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.io.IOUtils;

/**
 * A child and the processes that it starts. They run at a low priority, and end together. Each part depends on a program of the
 * system, and is left out if that program is missing.
 */
final class ProcessGroup {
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

  private ProcessGroup() {}

  /** The words before a child's command. Each of these programs replaces itself with the next one. */
  static List<String> prefix() {
    return Stream.of(List.of(SETSID), List.of("nice", "-n", NICENESS), List.of("ionice", "-t", "-c", "2", "-n", "7"))
        .filter(words -> isInstalled(words.getFirst())).flatMap(List::stream).toList();
  }

  /**
   * Starts a shell that kills the child's whole group when the child or the node ends, even by SIGKILL. Call it once the child is
   * ready. Before that, the child may still be in the node's session.
   */
  static void guard(Process child) throws IOException {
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
