package io.flotilla.mapreduce.engine;

import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.TaskOutcome;
import io.flotilla.mapreduce.job.TaskProgress;
import io.flotilla.mapreduce.job.TaskWork;
import io.flotilla.mapreduce.objects.ObjectException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One attempt as the node sees it, from taking a child to the outcome. Thread-safe. */
final class ChildAttempt {
  private static final Logger LOG = LoggerFactory.getLogger(ChildAttempt.class);

  final CompletableFuture<TaskOutcome> outcome = new CompletableFuture<>();
  /** Completes when the attempt can write no more files. With a disk that hangs, this is later than the outcome. */
  final CompletableFuture<Void> left = new CompletableFuture<>();

  private final TaskEnvironment environment;
  private final ChildPool pool;
  private final AttemptFiles files;
  private final TaskWork work;
  private final Consumer<TaskProgress> progress;
  private final Duration timeout;
  private Optional<Child> child = Optional.empty();
  private volatile boolean isCancelled;
  private volatile long heardNanos = System.nanoTime();

  ChildAttempt(TaskEnvironment environment, ChildPool pool, AttemptFiles files, TaskWork work, Consumer<TaskProgress> progress) {
    this.environment = environment;
    this.pool = pool;
    this.files = files;
    this.work = work;
    this.progress = progress;
    this.timeout = work.spec().options().taskTimeoutOr(environment.settings().taskTimeout());
  }

  String jobId() {
    return work.id().task().jobId();
  }

  /** Blocks until the attempt has ended. */
  void carryOut() {
    TaskOutcome ending = run();
    files.remove(work.id());
    outcome.complete(isCancelled ? new TaskOutcome.Cancelled() : ending);
    left.complete(null);
  }

  private TaskOutcome run() {
    try {
      files.add(work.id());
      TaskOutcome ending = runIn(pool.take());
      return ending instanceof TaskOutcome.Failed(var reason, var at, var isLasting)
          ? new TaskOutcome.Failed(pool.withLog(withHeap(reason)), at, isLasting) : ending;
    } catch (JobRefusedException refused) {
      return failed(refused.getMessage(), true);
    } catch (ObjectException e) {
      return failed(e.getMessage(), e.isLasting());
    } catch (IOException e) {
      return failed("cannot start the job's code: " + e, false);
    } catch (RuntimeException bug) {
      LOG.error("{} failed inside the node", work.id(), bug);
      return failed("internal error, see the node's log: " + bug, false);
    }
  }

  private TaskOutcome runIn(Child taken) throws IOException {
    boolean hasSucceeded = false;
    hold(Optional.of(taken));
    try {
      taken.awaitReady(timeout);
      pool.prepare(taken);
      TaskOutcome ending = taken.run(new ChildMessage.Run(environment.floor().get(), work), this::onProgress);
      hasSucceeded = ending instanceof TaskOutcome.MapDone || ending instanceof TaskOutcome.ReduceDone;
      return ending;
    } catch (Child.GoneException gone) {
      return new TaskOutcome.Failed(gone.getMessage(), taken.exitPosition(), false);
    } finally {
      hold(Optional.empty()); // Otherwise a late cancellation could kill the child's next attempt.
      if (hasSucceeded) {
        pool.giveBack(taken);
      } else {
        discard(taken);
      }
    }
  }

  /** A failed attempt may have left threads or other state in its child. */
  private void discard(Child taken) {
    taken.kill("was killed, because its attempt had ended");
    taken.awaitEnd();
    taken.awaitStore(); // Otherwise a write could arrive after the output of a failed job was deleted.
    environment.folder().removeAttempt(work.id());
  }

  private synchronized void hold(Optional<Child> taken) {
    child = taken;
    if (isCancelled) {
      cancel();
    }
  }

  synchronized void cancel() {
    isCancelled = true;
    child.ifPresent(taken -> taken.kill("was killed, because its attempt was cancelled"));
  }

  /** If a disk hangs, even a killed child does not end. The attempt still needs an outcome, so that another node takes over. */
  void failIfStuck(long nowNanos) {
    Duration limit = timeout.plus(Child.START_LIMIT.multipliedBy(2));
    if (nowNanos - heardNanos > limit.toNanos()) {
      outcome.complete(failed("the task made no progress for %d s, and does not end; a disk may hang".formatted(limit.toSeconds()), false));
      cancel();
    }
  }

  private void onProgress(TaskProgress now) {
    heardNanos = System.nanoTime();
    progress.accept(now);
  }

  private String withHeap(String reason) {
    return reason.contains("OutOfMemoryError")
        ? "%s; the limit is flotilla.mapreduce.child.heap = %s bytes".formatted(reason, environment.settings().childHeapBytes())
        : reason;
  }

  private static TaskOutcome failed(String reason, boolean isLasting) {
    return new TaskOutcome.Failed(reason, Optional.empty(), isLasting);
  }
}
