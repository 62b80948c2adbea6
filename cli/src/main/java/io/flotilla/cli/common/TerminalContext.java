package io.flotilla.cli.common;

import io.flotilla.work.CommandContext;
import io.flotilla.work.Progress;
import java.io.PrintWriter;
import picocli.CommandLine.Model.CommandSpec;

/** Shows notes and progress on standard error. */
public record TerminalContext(PrintWriter err) implements CommandContext {
  public static TerminalContext of(CommandSpec command) {
    return new TerminalContext(command.commandLine().getErr());
  }

  @Override
  public void say(String line) {
    err.println(line);
    err.flush();
  }

  @Override
  public Progress progress(String step, Progress.Unit unit, long total) {
    return new ProgressDisplay(err, step, unit, total);
  }
}
