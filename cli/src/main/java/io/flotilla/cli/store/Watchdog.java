package io.flotilla.cli.store;

import io.flotilla.cli.common.Processes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/**
 * A shell that kills a command if this process is killed, which the shell sees as the end of its input. A second JVM would need too
 * much memory while it waits, or too much of the lease's time to start.
 */
final class Watchdog {
  /**
   * It stops each process before it looks for the children. Otherwise a new child could escape. On a terminal, the command shares its
   * group with the caller's other programs, so it kills only the groups that the command and its children lead.
   */
  private static final String SCRIPT = """
      trap '' HUP INT QUIT TERM TSTP
      matching() { grep -l "$1" /proc/[0-9]*/"$2" | cut -d / -f 3; }
      end() {
        kill -s STOP "$1" && for child in $(matching "^PPid:[[:space:]]*$1\\$" status); do end "$child"; done
        kill -s KILL -- "-$1"
        kill -s KILL "$1"
      }
      leader=
      while read -r line; do leader=$line; done
      [ -z "$leader" ] || end "$leader"
      for orphan in $(matching "$1" environ); do end "$orphan"; done
      """;

  private final Process shell;

  private Watchdog(Process shell) {
    this.shell = shell;
  }

  /** {@code mark} is a {@code NAME=VALUE} that only the command and its children have in their environment. */
  static Watchdog start(String mark) throws IOException {
    Stream<String> shell = Stream.of("/bin/sh", "-c", SCRIPT, "flotilla-watchdog", mark);
    return new Watchdog(new ProcessBuilder(Stream.concat(Processes.onPath("setsid").stream(), shell).toList())
        .redirectOutput(ProcessBuilder.Redirect.DISCARD).redirectError(ProcessBuilder.Redirect.DISCARD).start());
  }

  /** Until this call, the watchdog finds the command only by its mark. */
  void guard(Process command) throws IOException {
    shell.getOutputStream().write((command.pid() + "\n").getBytes(StandardCharsets.US_ASCII));
    shell.getOutputStream().flush();
  }

  /** Ends the watchdog without closing its input, so that it kills nothing. */
  void dismiss() {
    shell.toHandle().destroyForcibly();
  }
}
