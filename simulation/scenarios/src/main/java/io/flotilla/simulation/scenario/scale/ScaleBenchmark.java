package io.flotilla.simulation.scenario.scale;

import io.flotilla.cluster.placement.Plan;
import io.flotilla.cluster.placement.Survey;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.simulation.world.Observer;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The simulated part of {@code benchmarks/scale}. Its arguments are two numbers of nodes. */
public final class ScaleBenchmark {
  private static final int PLANS = 11;

  private final List<ScaleRun.Figures> runs;

  private ScaleBenchmark(List<ScaleRun.Figures> runs) {
    this.runs = runs;
  }

  public static void main(String[] arguments) {
    Thread.currentThread().setUncaughtExceptionHandler((_, failure) -> {
      System.err.println(failure);
      System.exit(1);
    });
    new ScaleBenchmark(Stream.of(arguments).map(Integer::valueOf).map(ScaleBenchmark::play).toList()).print();
    System.exit(0);
  }

  private static ScaleRun.Figures play(int nodes) {
    try (World world = World.of(1)) {
      long startNanos = System.nanoTime();
      world.observeWith(new Observer() {
        @Override
        public void onEvent(String event) {
          if (event.startsWith("all ") || event.startsWith("the cluster")) {
            System.err.printf("%d nodes, %d s of virtual time in %d s: %s%n", nodes,
                Duration.ofNanos(world.nowNanos()).toSeconds(),
                Duration.ofNanos(System.nanoTime() - startNanos).toSeconds(), event);
          }
        }
      });
      return ScaleRun.play(world, nodes);
    }
  }

  private void print() {
    System.out.println("| | small | large | ratio |\n| --- | ---: | ---: | ---: |");
    row("nodes", run -> run.survey().registry().nodes().size());
    row("groups", run -> run.survey().registry().groups().size());
    row("shards", run -> run.survey().registry().shards().shards().size());
    rates("an ordinary node at rest", run -> run.atRest().ofOrdinaryNode());
    rates("an ordinary node under load", run -> run.underLoad().ofOrdinaryNode());
    rates("the leader of meta at rest", run -> run.atRest().ofLeader());
    rates("the leader of meta under load", run -> run.underLoad().ofLeader());
    row("the registry, bytes", ScaleRun.Figures::registryBytes);
    row("a change of one shard, bytes for each node",
        run -> (double) run.changeBytes() / (run.survey().registry().nodes().size() - 1));
    row("a plan at rest, ms on this machine", run -> planMillis(run.survey()));
    row("a plan after a third of the nodes is drained, ms", run -> planMillis(withDrainedZone(run.survey())));
    repair("a node", ScaleRun.Figures::ofNode);
    repair("a zone", ScaleRun.Figures::ofZone);
  }

  private void rates(String name, Function<ScaleRun.Figures, Traffic.Rate> rate) {
    row(name + ", messages/s", run -> rate.apply(run).messages());
    row(name + ", KiB/s", run -> rate.apply(run).bytes() / 1024);
  }

  private void repair(String name, Function<ScaleRun.Figures, ScaleRun.Repair> repair) {
    row("loss of %s: replicas".formatted(name), run -> repair.apply(run).replicas());
    row("loss of %s: seconds until all is repaired".formatted(name), run -> repair.apply(run).time().toMillis() / 1000.0);
    row("loss of %s: nodes that receive at once".formatted(name), run -> repair.apply(run).mostReceivers());
  }

  private void row(String name, ToDoubleFunction<ScaleRun.Figures> figure) {
    double small = figure.applyAsDouble(runs.getFirst());
    double large = figure.applyAsDouble(runs.getLast());
    System.out.printf(Locale.ROOT, "| %s | %,.1f | %,.1f | %.1f |%n", name, small, large, large / small);
  }

  private static Survey withDrainedZone(Survey survey) {
    List<RegistryCommand> drains =
        survey.registry().currentNodes().stream().filter(node -> node.zone().equals(LargeCluster.ZONES.getLast()))
        .<RegistryCommand>map(node -> new RegistryCommand.SetNodeState(node.id(), NodeState.DRAINING)).toList();
    return survey.withRegistry(survey.registry().apply(new RegistryCommand.Planned(survey.registry().number(), drains))
        .next());
  }

  /** The median. */
  private static double planMillis(Survey survey) {
    return IntStream.range(0, PLANS).mapToLong(_ -> {
      long startNanos = System.nanoTime();
      var _ = Plan.of(survey);
      return System.nanoTime() - startNanos;
    }).sorted().skip(PLANS / 2).findFirst().orElseThrow() / 1e6;
  }
}
