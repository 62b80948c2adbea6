package io.flotilla.cli;

import io.flotilla.os.StandardStreams;

/** The main class of {@code ./flotilla}. */
public final class Main {
  private Main() {}

  public static void main(String[] args) {
    System.exit(StandardStreams.run(args, exact -> FlotillaCommand.commandLineFor(exact).execute(exact)));
  }
}
