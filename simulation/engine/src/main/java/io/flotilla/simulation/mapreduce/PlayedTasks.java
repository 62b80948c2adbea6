package io.flotilla.simulation.mapreduce;

import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.Counters;
import io.flotilla.mapreduce.job.MapOutput;
import io.flotilla.mapreduce.job.RecordPosition;
import io.flotilla.mapreduce.job.TaskOutcome;
import io.flotilla.mapreduce.job.TaskProgress;
import io.flotilla.mapreduce.job.TaskRunner;
import io.flotilla.mapreduce.job.TaskWork;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Simulates the task runner of a node, from one start of the node to the next. A map task writes its own number to each partition. A reduce task
 * collects the numbers that it fetches. The output is lost when the node restarts.
 */
final class PlayedTasks implements TaskRunner {
  private final MapReduceSimulation simulation;
  private final Node node;
  private final int incarnation;
  private final RandomGenerator random;
  private final Map<AttemptId, CompletableFuture<TaskOutcome>> running = new LinkedHashMap<>();
  private final Set<AttemptId> outputs = new HashSet<>();
  private final List<AttemptId> died = new ArrayList<>();
  /** Like the files of the real runner, these outlast a crash. */
  private final Set<AttemptId> unfinished = new LinkedHashSet<>();

  PlayedTasks(MapReduceSimulation simulation, Node node, RandomGenerator random, Optional<PlayedTasks> beforeRestart) {
    beforeRestart.ifPresent(before -> died.addAll(before.unfinished));
    unfinished.addAll(died);
    this.simulation = simulation;
    this.node = node;
    this.incarnation = node.incarnation();
    this.random = random;
  }

  @Override
  public CompletionStage<TaskOutcome> run(TaskWork work, Consumer<TaskProgress> progress) {
    CompletableFuture<TaskOutcome> outcome = new CompletableFuture<>();
    running.put(work.id(), outcome);
    unfinished.add(work.id());
    simulation.began(work, node);
    world().after(simulation.duration(work, random), () -> {
      if (isAlive() && running.containsKey(work.id())) {
        end(work.id(), play(work));
      }
    });
    return outcome;
  }

  private TaskOutcome play(TaskWork work) {
    if (random.nextDouble() < simulation.failures()) {
      return new TaskOutcome.Failed("bad luck", Optional.empty(), false);
    }
    if (MapReduceSimulation.isOf(work.spec(), MapReduceSimulation.BAD_RECORDS) && work instanceof TaskWork.MapWork && work.badRecords().isEmpty()) {
      return new TaskOutcome.Failed("bad code", Optional.of(new RecordPosition("/in", 0)), false);
    }
    return switch (work) {
      case TaskWork.MapWork map -> {
        outputs.add(map.id());
        yield new TaskOutcome.MapDone(countersOf(map), Collections.nCopies(map.reducers(), 1L));
      }
      case TaskWork.MapOnlyWork map -> {
        simulation.mapped(map);
        yield new TaskOutcome.MapDone(one(Counters.MAP_INPUT_RECORDS), List.of());
      }
      case TaskWork.ReduceWork reduce -> reduce(reduce);
      case TaskWork.TableWork table -> reduce(table.reduce());
    };
  }

  private TaskOutcome reduce(TaskWork.ReduceWork reduce) {
    List<AttemptId> lost = reduce.mapOutputs().stream().filter(output -> !simulation.canFetch(node, output)).map(MapOutput::attempt).toList();
    if (!lost.isEmpty()) {
      return new TaskOutcome.MapOutputLost(lost, "cannot be reached");
    }
    simulation.reduced(reduce);
    return new TaskOutcome.ReduceDone(one(Counters.REDUCE_OUTPUT_RECORDS));
  }

  /** Each task has one record. */
  private static Counters countersOf(TaskWork.MapWork map) {
    Counters counters = one(Counters.MAP_INPUT_RECORDS).plus(map.badRecords().isEmpty() ? Counters.NONE : one(Counters.SKIPPED_RECORDS));
    return MapReduceSimulation.isOf(map.spec(), MapReduceSimulation.MANY_COUNTERS)
        ? counters.plus(one("c".repeat(Counters.MAX_BYTES / 3) + map.id().task().number())) : counters;
  }

  private static Counters one(String name) {
    return new Counters(new TreeMap<>(Map.of(name, 1L)));
  }

  boolean holds(AttemptId attempt) {
    return isAlive() && outputs.contains(attempt);
  }

  private boolean isAlive() {
    return node.isUp() && node.incarnation() == incarnation;
  }

  private void end(AttemptId attempt, TaskOutcome outcome) {
    CompletableFuture<TaskOutcome> waiting = running.remove(attempt);
    unfinished.remove(attempt);
    boolean _ = waiting.complete(outcome);
  }

  @Override
  public List<AttemptId> diedWithNode() {
    return List.copyOf(died);
  }

  @Override
  public void cancel(AttemptId attempt) {
    world().after(Duration.ofMillis(random.nextInt(100)), () -> {
      if (isAlive() && running.containsKey(attempt)) {
        end(attempt, new TaskOutcome.Cancelled());
      }
    });
  }

  @Override
  public void jobEnded(String jobId) {
    outputs.removeIf(attempt -> attempt.task().jobId().equals(jobId));
    unfinished.removeIf(attempt -> attempt.task().jobId().equals(jobId));
    List.copyOf(running.keySet()).stream().filter(attempt -> attempt.task().jobId().equals(jobId)).forEach(this::cancel);
  }

  @Override
  public int shufflePort() {
    return incarnation;
  }

  @Override
  public void close() {
    List.copyOf(running.keySet()).forEach(attempt -> end(attempt, new TaskOutcome.Cancelled()));
  }

  private World world() {
    return node.world();
  }
}
