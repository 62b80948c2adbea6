package io.flotilla.cli.simulate;

import java.io.IOException;
import java.util.List;
import picocli.CommandLine;

/** Does the work of {@link SimulateCommand}. Each method prints to the command's output, and returns the exit status. */
public interface Simulator {
  /**
   * The runs that the user has asked for.
   *
   * @param names ids or titles of scenarios, or {@code all}
   * @param swarm whether to add all swarms
   */
  record Choice(List<String> names, boolean swarm, SeedRange seeds) {}

  int list(CommandLine command, boolean json);

  /** Serves the theatre until Ctrl-C, and prints the address of the first scenario in it. */
  int watch(CommandLine command, List<String> names, long seed, int port) throws InterruptedException;

  /** Prints each event of one run. */
  int trace(CommandLine command, Choice choice, boolean json) throws IOException;

  int play(CommandLine command, Choice choice, int threads, boolean json) throws InterruptedException;
}
