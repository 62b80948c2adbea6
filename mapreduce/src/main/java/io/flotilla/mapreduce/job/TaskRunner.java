package io.flotilla.mapreduce.job;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Runs tasks on one node. They run in separate JVMs, so that they cannot harm the node.
 * Thread-safe. The caller limits the number of concurrent attempts.
 */
public interface TaskRunner extends AutoCloseable {
  /**
   * Starts an attempt.
   *
   * @param progress called from any thread, about once a second while the job's code advances. If the calls stop, the code hangs
   * @return never completes exceptionally, because a failure is also an outcome. An attempt that makes no progress for
   *     {@code flotilla.mapreduce.task-timeout} fails too, so the caller needs no timeout of its own
   */
  CompletionStage<TaskOutcome> run(TaskWork work, Consumer<TaskProgress> progress);

  /** The attempts that were running when an earlier process of this node ended without {@link #close}. Known until their jobs end. */
  List<AttemptId> diedWithNode();

  /** The same for plannings. {@link #close} and {@link #jobEnded} remove their marks too. */
  default PlanningMarks plannings() {
    return PlanningMarks.NONE;
  }

  /** Ends an attempt, even one in an endless loop. Its outcome is {@link TaskOutcome.Cancelled}, unless it has already ended. */
  void cancel(AttemptId id);

  /** Cancels the job's remaining attempts, ends its JVMs and removes its files on this node. Called after the job ended for any reason. */
  void jobEnded(String jobId);

  /** The port where this node serves map output, on the host {@code flotilla.mapreduce.shuffle.host}. */
  int shufflePort();

  /** See {@link MapOutput#secretOf}. Empty if the runner serves no real files. */
  default String shuffleSecret() {
    return "";
  }

  /** Ends all attempts and removes their files. */
  @Override
  void close();
}
