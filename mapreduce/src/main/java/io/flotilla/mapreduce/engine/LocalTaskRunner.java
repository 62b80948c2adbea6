package io.flotilla.mapreduce.engine;

import io.flotilla.cluster.Background;
import io.flotilla.mapreduce.builtin.Jobs;
import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.MapReduceSettings;
import io.flotilla.mapreduce.job.TaskOutcome;
import io.flotilla.mapreduce.job.TaskProgress;
import io.flotilla.mapreduce.job.TaskRunner;
import io.flotilla.mapreduce.job.TaskWork;
import io.flotilla.mapreduce.shuffle.SegmentServer;
import io.flotilla.tls.TlsFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the tasks of built-in jobs, each on its own thread of this JVM. Also serves all map output in the folder, including that of other JVMs.
 * If an attempt makes no progress for {@code flotilla.mapreduce.task-timeout}, it fails and its thread is interrupted.
 */
public final class LocalTaskRunner implements TaskRunner {
  private static final Logger LOG = LoggerFactory.getLogger(LocalTaskRunner.class);
  /** For work that may wait for a disk that hangs. It must not hold a thread that serves requests or metrics. */
  private static final Executor OWN_THREAD = work -> Thread.ofPlatform().daemon().name("mapreduce-cleanup").start(work);

  private final TaskEnvironment environment;
  private final TaskExecution execution;
  private final SegmentServer server;
  private final ScheduledExecutorService clock =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("mapreduce-clock").factory());
  private final Map<AttemptId, Attempt> attempts = new ConcurrentHashMap<>();

  private LocalTaskRunner(TaskEnvironment environment, TaskExecution.JobLoader loader, SegmentServer server) {
    this.environment = environment;
    this.server = server;
    this.execution = new TaskExecution(environment, loader);
    long tickMillis = AttemptControl.tickMillis(environment.settings().taskTimeout());
    Background.repeat("The check of running tasks", clock, Duration.ofMillis(tickMillis), this::tick);
  }

  /**
   * Removes files left by an earlier run of this node, and starts to serve map output.
   *
   * @throws IOException if the folder cannot be written, or the shuffle's host is not an address of this machine
   */
  public static LocalTaskRunner start(TaskEnvironment environment) throws IOException {
    return start(environment, Jobs::builtIn);
  }

  /** Like {@link #start(TaskEnvironment)}, but loads jobs in another way. Their code must not harm this JVM. */
  static LocalTaskRunner start(TaskEnvironment environment, TaskExecution.JobLoader loader) throws IOException {
    environment.folder().clear();
    MapReduceSettings settings = environment.settings();
    return new LocalTaskRunner(environment, loader,
        SegmentServer.start(environment.folder(), settings.shuffleBindHost(), settings.shufflePort(),
            settings.tls().map(TlsFiles::new)));
  }

  @Override
  public CompletionStage<TaskOutcome> run(TaskWork work, Consumer<TaskProgress> progress) {
    Attempt attempt = new Attempt(work, new AttemptControl(progress));
    attempts.put(work.id(), attempt);
    attempt.thread.start();
    return attempt.outcome;
  }

  @Override
  public void cancel(AttemptId id) {
    Attempt attempt = attempts.get(id);
    if (attempt != null) {
      attempt.cancel(); // the outcome follows when the thread has ended, because until then it may still write output
    }
  }

  @Override
  public void jobEnded(String jobId) {
    List<Attempt> ofJob = attempts.values().stream().filter(attempt -> attempt.work.id().task().jobId().equals(jobId)).toList();
    ofJob.forEach(attempt -> attempt.end(new TaskOutcome.Cancelled()));
    CompletableFuture<?>[] threads = ofJob.stream().map(attempt -> attempt.left).toArray(CompletableFuture[]::new);
    // Wait until the threads have ended. Otherwise they could write new files.
    Background.watch("The removal of a job's files",
        CompletableFuture.allOf(threads).thenRunAsync(() -> environment.folder().removeJob(jobId), OWN_THREAD));
  }

  @Override
  public int shufflePort() {
    return server.port();
  }

  @Override
  public String shuffleSecret() {
    return server.secret();
  }

  @Override
  public void close() {
    clock.shutdownNow();
    attempts.values().forEach(attempt -> attempt.end(new TaskOutcome.Cancelled()));
    try {
      server.close();
      environment.folder().clear();
    } catch (IOException e) {
      LOG.warn("Cannot remove the files in {}, will try again when this node starts", environment.folder().root(), e);
    }
  }

  private void tick() {
    attempts.values().forEach(Attempt::tick);
  }

  /** An attempt in progress. */
  private final class Attempt {
    private final TaskWork work;
    private final AttemptControl control;
    private final Thread thread;
    private final CompletableFuture<TaskOutcome> outcome = new CompletableFuture<>();
    /** Completes when the thread has ended. This may be later than the outcome, or never. */
    private final CompletableFuture<Void> left = new CompletableFuture<>();
    private final AtomicBoolean isInterrupting = new AtomicBoolean();

    Attempt(TaskWork work, AttemptControl control) {
      this.work = work;
      this.control = control;
      this.thread = Thread.ofPlatform().daemon().name("mapreduce-" + work.id()).unstarted(this::run);
    }

    private void run() {
      try {
        outcome.complete(execution.run(work, control));
      } finally {
        attempts.remove(work.id(), this);
        left.complete(null);
      }
    }

    private void end(TaskOutcome with) {
      outcome.complete(with);
      cancel();
    }

    private void cancel() {
      control.cancel();
      // An interrupt closes the file that the thread uses, and so waits for the call in progress.
      if (isInterrupting.compareAndSet(false, true)) {
        OWN_THREAD.execute(() -> {
          thread.interrupt();
          isInterrupting.set(false);
        });
      }
    }

    private void tick() {
      control.requestProgress();
      if (control.isHanging(environment.settings().taskTimeout()) && !outcome.isDone()) {
        TaskOutcome.Failed failed = new TaskOutcome.Failed("no record was finished for %d ms (flotilla.mapreduce.task-timeout); it was at %s"
            .formatted(environment.settings().taskTimeout().toMillis(), where()), control.position(), false);
        end(failed);
      }
    }

    private String where() {
      StackTraceElement[] frames = thread.getStackTrace();
      return frames.length == 0 ? "its end" : frames[0].toString();
    }
  }
}
