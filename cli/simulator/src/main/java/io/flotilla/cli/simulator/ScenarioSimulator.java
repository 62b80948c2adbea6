package io.flotilla.cli.simulator;

import static io.flotilla.cli.common.Json.JSON;

import io.flotilla.cli.common.Tables;
import io.flotilla.cli.simulate.SeedRange;
import io.flotilla.cli.simulate.Simulator;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.ScenarioRun;
import io.flotilla.simulation.scenario.all.Scenarios;
import io.flotilla.simulation.scenario.all.Swarm;
import io.flotilla.simulation.theatre.Recording;
import io.flotilla.terminal.Terminal;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import me.tongfei.progressbar.ProgressBar;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import tools.jackson.databind.node.ArrayNode;

/** Finds the scenarios that the user has named, and plays them. */
public final class ScenarioSimulator implements Simulator {
  private static final String ALL = "all";

  @Override
  public int list(CommandLine command, boolean json) {
    PrintWriter out = command.getOut();
    List<Scenario> all = Scenarios.withSwarms();
    if (json) {
      ArrayNode array = JSON.createArrayNode();
      all.forEach(scenario -> array.addObject().put("id", scenario.id()).put("title", scenario.title()));
      out.println(array);
    } else {
      Tables table = new Tables("ID", "TITLE");
      all.forEach(scenario -> table.row(scenario.id(), scenario.title()));
      table.print(out);
    }
    return 0;
  }

  @Override
  public int watch(CommandLine command, List<String> names, long seed, int port) throws InterruptedException {
    String scenario = find(command, names.isEmpty() ? "PLAY" : names.getFirst()).id();
    PrintWriter out = command.getOut();
    try {
      out.printf("Open %s#theatre?scenario=%s&seed=%d in a browser. Ctrl-C stops the theatre.%n", TheatreServer.start(port), scenario, seed);
    } catch (IOException | IllegalArgumentException e) {
      throw new CommandFailedException("--port = %d: must be a free port (%s)".formatted(port, e.getMessage()));
    }
    out.flush();
    new CountDownLatch(1).await();
    return 0;
  }

  @Override
  public int trace(CommandLine command, Choice choice, boolean json) throws IOException {
    List<Scenario> chosen = chosen(command, choice);
    SeedRange seeds = choice.seeds();
    if (chosen.size() != 1 || seeds.count() != 1) {
      throw new ParameterException(command,
          "--trace needs exactly one scenario and one seed, not %d scenarios and %d seeds".formatted(chosen.size(), seeds.count()));
    }
    PrintWriter out = command.getOut();
    if (json) {
      List<Map<String, Object>> records = Recording.of(chosen.getFirst(), seeds.from(), List.of());
      out.print(TheatreServer.lines(records));
      out.flush();
      return records.getLast().get("outcome").equals("held") ? 0 : 1;
    }
    ScenarioRun run = ScenarioRun.replay(chosen.getFirst(), seeds.from(), out::println);
    out.println(run);
    out.flush();
    return run.failure().isPresent() ? 1 : 0;
  }

  @Override
  public int play(CommandLine command, Choice choice, int threads, boolean json) throws InterruptedException {
    SimulationRuns runs = new SimulationRuns(chosen(command, choice), choice.seeds());
    RunReport report = new RunReport(runs, command.getOut(), json);
    Progress progress = new Progress(runs.total(), !json);
    Thread onInterrupt = new Thread(() -> {
      progress.endLine();
      report.printOnce();
    }, "tell-what-was-done");
    Runtime.getRuntime().addShutdownHook(onInterrupt);
    try (progress) {
      runs.play(threads, progress::step);
    }
    report.printOnce();
    Runtime.getRuntime().removeShutdownHook(onInterrupt);
    return runs.tallies().stream().allMatch(tally -> tally.failures().isEmpty()) ? 0 : 1;
  }

  private static List<Scenario> chosen(CommandLine command, Choice choice) {
    if (choice.names().isEmpty() && !choice.swarm()) {
      throw new ParameterException(command, "Nothing to run: use --scenario NAME, --scenario all or --swarm.");
    }
    List<Scenario> chosen = new ArrayList<>();
    for (String name : choice.names()) {
      if (name.equalsIgnoreCase(ALL)) {
        chosen.addAll(Scenarios.all());
      } else {
        chosen.add(find(command, name));
      }
    }
    if (choice.swarm()) {
      chosen.addAll(Swarm.all());
    }
    return chosen.stream().distinct().toList();
  }

  private static Scenario find(CommandLine command, String name) {
    return Scenarios.find(name).orElseThrow(
        () -> new ParameterException(command, "There is no scenario '%s'; --list shows all scenarios.".formatted(name)));
  }

  /** A progress bar on standard error, if that is a terminal. */
  private static final class Progress implements AutoCloseable {
    private final ProgressBar bar;
    private long failures;

    Progress(long total, boolean wanted) {
      bar = wanted && Terminal.isThere() ? Terminal.progressBar("simulate", total).clearDisplayOnFinish().build() : null;
    }

    synchronized void step(ScenarioRun run) {
      if (bar != null) {
        failures += run.failure().isPresent() ? 1 : 0;
        bar.setExtraMessage(" %s%s".formatted(run.scenario().id(), failures == 0 ? "" : ", %d failed".formatted(failures)));
        bar.step();
      }
    }

    /** Ends the bar's line, so that other output can follow. */
    void endLine() {
      if (bar != null) {
        System.err.println();
      }
    }

    @Override
    public void close() {
      if (bar != null) {
        bar.close();
      }
    }
  }
}
