package io.flotilla.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import picocli.CommandLine;

/** The real command line. Captures its output and its error messages. */
public final class CapturedCommandLine {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  /** Runs a command and returns its exit status. */
  public int run(String... arguments) {
    CommandLine commandLine = FlotillaCommand.commandLineFor(arguments);
    commandLine.setOut(new PrintWriter(out, true));
    commandLine.setErr(new PrintWriter(err, true));
    return commandLine.execute(arguments);
  }

  /** The output of all commands so far. */
  public String out() {
    return out.toString();
  }

  /** The error messages and progress messages of all commands so far. */
  public String err() {
    return err.toString();
  }
}
