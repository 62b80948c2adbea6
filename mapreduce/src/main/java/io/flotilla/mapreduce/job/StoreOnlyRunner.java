package io.flotilla.mapreduce.job;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** The runner beside a {@link StoreOnlyPlanner}. A stranger could send a task straight to a worker, with a split that fits no job. */
public record StoreOnlyRunner(TaskRunner runner) implements TaskRunner {
  @Override
  public CompletionStage<TaskOutcome> run(TaskWork work, Consumer<TaskProgress> progress) {
    if (work.spec().usesNodeAccount() || readsFiles(work)) {
      return CompletableFuture.completedFuture(new TaskOutcome.Failed(StoreOnlyPlanner.REFUSAL, Optional.empty(), true));
    }
    return runner.run(work, progress);
  }

  private static boolean readsFiles(TaskWork work) {
    return work instanceof TaskWork.Mapping mapping
        && mapping.split().ranges().stream().anyMatch(InputRange.FileRange.class::isInstance);
  }

  @Override
  public PlanningMarks plannings() {
    return runner.plannings();
  }

  @Override
  public List<AttemptId> diedWithNode() {
    return runner.diedWithNode();
  }

  @Override
  public void cancel(AttemptId id) {
    runner.cancel(id);
  }

  @Override
  public void jobEnded(String jobId) {
    runner.jobEnded(jobId);
  }

  @Override
  public int shufflePort() {
    return runner.shufflePort();
  }

  @Override
  public String shuffleSecret() {
    return runner.shuffleSecret();
  }

  @Override
  public void close() {
    runner.close();
  }
}
