package io.flotilla.cli.simulate;

import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.util.List;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code flotilla simulate}: runs scenarios in virtual time, with any seeds. It needs no cluster. */
@Command(name = "simulate", mixinStandardHelpOptions = true,
    description = "Runs the real actors in simulated clusters and checks the laws after every step.",
    footer = {"", "Exit status: 0 all laws held, 1 a law was broken, 2 wrong usage. Ctrl-C stops the runs and prints the results so far."})
public final class SimulateCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Option(names = "--scenario", split = ",", paramLabel = "NAME", description = "id or title of a scenario, or 'all'; see --list")
  private List<String> names = List.of();

  @Option(names = "--swarm", description = "run random groups with random faults")
  private boolean swarm;

  @Option(names = "--seeds", paramLabel = "FROM..TO", defaultValue = "1..10", converter = SeedRange.Parser.class,
      description = "seeds of the runs; the same seed gives the same run (default: ${DEFAULT-VALUE})")
  private SeedRange seeds;

  @Option(names = "--threads", paramLabel = "N", description = "number of runs in parallel (default: the number of cores)")
  private int threads = Runtime.getRuntime().availableProcessors();

  @Option(names = "--trace", description = "print every event; needs a single scenario and a single seed. With --json: a file for the theatre")
  private boolean trace;

  @Option(names = "--watch", description = "serve the theatre, which shows runs step by step in a browser, until Ctrl-C")
  private boolean watch;

  @Option(names = "--port", defaultValue = "8079", description = "port of --watch; 0: any free one (default: ${DEFAULT-VALUE})")
  private int port;

  @Option(names = "--list", description = "list the scenarios")
  private boolean list;

  @Option(names = "--json", description = "print JSON")
  private boolean json;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (threads < 1 || threads > 1024) {
      throw new ParameterException(spec.commandLine(), "--threads = %d: must be from 1 to 1024".formatted(threads));
    }
    Simulator simulator = ServiceLoader.load(Simulator.class).findFirst().orElseThrow(() -> new CommandFailedException(
        "the jar flotilla-cli-simulator is not on the class path. The launcher 'flotilla' adds it"));
    if (list) {
      return simulator.list(spec.commandLine(), json);
    }
    if (watch) {
      return simulator.watch(spec.commandLine(), names, seeds.from(), port);
    }
    Simulator.Choice choice = new Simulator.Choice(names, swarm, seeds);
    return trace ? simulator.trace(spec.commandLine(), choice, json) : simulator.play(spec.commandLine(), choice, threads, json);
  }
}
