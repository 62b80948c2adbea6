package io.flotilla.cli.simulator;

import static io.flotilla.cli.common.Json.JSON;

import io.flotilla.cli.common.Tables;
import io.flotilla.cli.simulator.SimulationRuns.Tally;
import io.flotilla.simulation.scenario.ScenarioRun;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Prints the results of simulated runs once: at the end, or when the user presses Ctrl-C. */
final class RunReport {
  private static final int MOST_FAILURES_TOLD = 20;

  private final SimulationRuns runs;
  private final PrintWriter out;
  private final boolean json;
  private final long begunNanos = System.nanoTime();
  private final AtomicBoolean isPrinted = new AtomicBoolean();

  RunReport(SimulationRuns runs, PrintWriter out, boolean json) {
    this.runs = runs;
    this.out = out;
    this.json = json;
  }

  void printOnce() {
    if (isPrinted.getAndSet(true)) {
      return;
    }
    List<Tally> tallies = runs.tallies().stream().filter(tally -> tally.runs() > 0).toList();
    double seconds = seconds(System.nanoTime() - begunNanos);
    if (json) {
      out.println(toJson(tallies, seconds));
    } else {
      print(tallies, seconds);
    }
    out.flush();
  }

  private void print(List<Tally> tallies, double seconds) {
    Tables table = new Tables("SCENARIO", "TITLE", "SEEDS", "VIRTUAL", "REAL", "FAILURES", "UNDECIDED");
    tallies.forEach(tally -> table.row(tally.scenario().id(), tally.scenario().title(), tally.runs(), clock(tally.virtualNanos()),
        clock(tally.realNanos()), tally.failures().size(), tally.undecided().size()));
    table.print(out);
    List<ScenarioRun> failures = tallies.stream().flatMap(tally -> tally.failures().stream()).toList();
    failures.stream().limit(MOST_FAILURES_TOLD).forEach(run -> out.printf("%n%s%n", run));
    if (failures.size() > MOST_FAILURES_TOLD) {
      out.printf("%n%d more failures; --json lists all.%n", failures.size() - MOST_FAILURES_TOLD);
    }
    tallies.stream().flatMap(tally -> tally.undecided().stream()).filter(run -> run.failure().isEmpty()).limit(MOST_FAILURES_TOLD)
        .forEach(run -> out.printf("%n%s%n", run));
    out.printf(Locale.ROOT, "%n%d runs, %s of virtual time in %s; %d failed.%n", tallies.stream().mapToLong(Tally::runs).sum(),
        clock(tallies.stream().mapToLong(Tally::virtualNanos).sum()), clock((long) (seconds * 1e9)), failures.size());
  }

  /** Hours, minutes and seconds. */
  private static String clock(long nanos) {
    Duration duration = Duration.ofNanos(nanos);
    return "%d:%02d:%02d".formatted(duration.toHours(), duration.toMinutesPart(), duration.toSecondsPart());
  }

  private static ObjectNode toJson(List<Tally> tallies, double seconds) {
    ObjectNode all = JSON.createObjectNode().put("realSeconds", seconds);
    ArrayNode scenarios = all.putArray("scenarios");
    for (Tally tally : tallies) {
      ObjectNode entry = scenarios.addObject().put("id", tally.scenario().id()).put("title", tally.scenario().title())
          .put("runs", tally.runs()).put("virtualSeconds", seconds(tally.virtualNanos())).put("realSeconds", seconds(tally.realNanos()))
          .put("steps", tally.steps());
      ArrayNode failures = entry.putArray("failures");
      tally.failures().forEach(run -> run.failure().ifPresent(failure -> failures.addObject().put("seed", run.seed())
          .put("law", failure.law()).put("virtualSeconds", seconds(failure.at().toNanos())).put("detail", failure.cause().getMessage())
          .put("replay", run.replayCommand())));
      ArrayNode undecided = entry.putArray("undecided");
      for (ScenarioRun run : tally.undecided()) {
        run.undecidedKeys().forEach(undecided.addObject().put("seed", run.seed()).putArray("keys")::add);
      }
    }
    return all;
  }

  private static double seconds(long nanos) {
    return nanos / (double) TimeUnit.SECONDS.toNanos(1);
  }
}
