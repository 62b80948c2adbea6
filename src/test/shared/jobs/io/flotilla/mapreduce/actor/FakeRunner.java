package io.flotilla.mapreduce.actor;

import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.Counters;
import io.flotilla.mapreduce.job.TaskOutcome;
import io.flotilla.mapreduce.job.TaskProgress;
import io.flotilla.mapreduce.job.TaskRunner;
import io.flotilla.mapreduce.job.TaskWork;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.Function;

/** Simulates tasks. An attempt ends at once with the outcome from {@code play}. If there is none, it ends when the test calls {@link #end}. */
final class FakeRunner implements TaskRunner {
  final BlockingQueue<TaskWork> started = new LinkedBlockingQueue<>();
  final BlockingQueue<String> ended = new LinkedBlockingQueue<>();
  private final Map<AttemptId, CompletableFuture<TaskOutcome>> running = new ConcurrentHashMap<>();
  private final Map<AttemptId, Consumer<TaskProgress>> progress = new ConcurrentHashMap<>();
  private volatile Function<TaskWork, Optional<TaskOutcome>> play = _ -> Optional.empty();

  void play(Function<TaskWork, Optional<TaskOutcome>> next) {
    play = next;
  }

  /** The outcome of a successful task. */
  static Optional<TaskOutcome> done(TaskWork work) {
    return Optional.of(switch (work) {
      case TaskWork.MapOnlyWork _ -> throw new AssertionError("these jobs have reducers");
      case TaskWork.MapWork map -> new TaskOutcome.MapDone(Counters.NONE, Collections.nCopies(map.reducers(), 1L));
      case TaskWork.ReduceWork _, TaskWork.TableWork _ -> new TaskOutcome.ReduceDone(Counters.NONE);
    });
  }

  void end(AttemptId attempt, TaskOutcome outcome) {
    running.get(attempt).complete(outcome);
  }

  void tellProgress(AttemptId attempt, TaskProgress how) {
    progress.get(attempt).accept(how);
  }

  @Override
  public CompletionStage<TaskOutcome> run(TaskWork work, Consumer<TaskProgress> tell) {
    CompletableFuture<TaskOutcome> outcome = new CompletableFuture<>();
    running.put(work.id(), outcome);
    progress.put(work.id(), tell);
    started.add(work);
    play.apply(work).ifPresent(outcome::complete);
    return outcome;
  }

  @Override
  public List<AttemptId> diedWithNode() {
    return List.of();
  }

  @Override
  public void cancel(AttemptId id) {
    running.get(id).complete(new TaskOutcome.Cancelled());
  }

  @Override
  public void jobEnded(String jobId) {
    ended.add(jobId);
  }

  @Override
  public int shufflePort() {
    return 7000;
  }

  @Override
  public void close() {}
}
