package io.flotilla.mapreduce.engine;

import io.flotilla.cluster.Background;
import io.flotilla.kv.KvClient;
import io.flotilla.mapreduce.io.Folders;
import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.InputRange;
import io.flotilla.mapreduce.job.JobProbe;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.RecordPosition;
import io.flotilla.mapreduce.job.TaskOutcome;
import io.flotilla.mapreduce.job.TaskProgress;
import io.flotilla.mapreduce.job.TaskRunner;
import io.flotilla.mapreduce.job.TaskWork;
import io.flotilla.mapreduce.objects.ObjectException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs all tasks of a node: in children if {@link JobSpec#needsChild}, and otherwise in another runner. If a job's code crashes or hangs,
 * only its child ends. The attempt fails, and the next attempt gets a new child.
 */
public final class NodeTaskRunner implements TaskRunner {
  private static final Logger LOG = LoggerFactory.getLogger(NodeTaskRunner.class);
  private static final Duration LOOK_INTERVAL = Duration.ofMillis(500);
  private static final Duration LAST_WORK = Duration.ofSeconds(5);

  private final TaskRunner builtIn;
  private final KvClient store;
  private final TaskEnvironment environment;
  private final Path folder;
  private final Map<String, JobChildren> jobs = new ConcurrentHashMap<>();
  private final Map<AttemptId, Attempt> attempts = new ConcurrentHashMap<>();
  private final ExecutorService threads = Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("child-task").factory());
  private final ScheduledExecutorService clock =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("child-clock").factory());

  /**
   * Creates a runner, and removes files left by an earlier run of this node.
   *
   * @param builtIn runs the other jobs. It also serves the map output of children, which they write to the folder of {@code environment}
   * @param folder for the jars and the output of user jobs on this node
   * @throws IOException if the folder cannot be written
   */
  public NodeTaskRunner(TaskRunner builtIn, KvClient store, TaskEnvironment environment, Path folder) throws IOException {
    this.builtIn = builtIn;
    this.store = store;
    this.environment = environment;
    this.folder = folder;
    Folders.remove(folder.resolve(JobChildren.RUNNING));
    Background.repeat("The check of jobs' JVMs", clock, LOOK_INTERVAL, () -> jobs.values().forEach(JobChildren::look));
  }

  @Override
  public CompletionStage<TaskOutcome> run(TaskWork work, Consumer<TaskProgress> progress) {
    if (!work.spec().needsChild() && !readsXz(work)) {
      return builtIn.run(work, progress);
    }
    Attempt attempt = new Attempt(work, progress);
    attempts.put(work.id(), attempt);
    try {
      threads.execute(attempt::carryOut);
    } catch (RejectedExecutionException _) {
      attempt.outcome.complete(new TaskOutcome.Cancelled()); // The node stops, and its worker ends only after this runner.
    }
    return attempt.outcome;
  }

  /** The dictionaries of several such files could fill the node's heap. The name must do here, because this thread must not block. */
  private static boolean readsXz(TaskWork work) {
    return work instanceof TaskWork.MapWork map && map.split().ranges().stream().anyMatch(range -> switch (range) {
      case InputRange.FileRange file -> file.path().endsWith(".xz");
      case InputRange.ObjectRange stored -> stored.object().place().key().endsWith(".xz");
      case InputRange.KeyRange _, InputRange.TableRange _ -> false;
    });
  }

  @Override
  public void cancel(AttemptId id) {
    Attempt attempt = attempts.get(id);
    if (attempt == null) {
      builtIn.cancel(id);
    } else {
      attempt.cancel();
    }
  }

  @Override
  public void jobEnded(String jobId) {
    attempts.values().stream().filter(attempt -> attempt.work.id().task().jobId().equals(jobId)).forEach(Attempt::cancel);
    JobChildren children = jobs.remove(jobId);
    if (children == null) {
      builtIn.jobEnded(jobId);
    } else {
      threads.execute(() -> {
        end(children);
        builtIn.jobEnded(jobId); // only now, because live children could write new files
      });
    }
  }

  private static void end(JobChildren children) {
    try {
      children.end();
    } catch (IOException e) {
      LOG.warn("cannot remove the files of an ended job: {}", e.toString());
    }
  }

  @Override
  public int shufflePort() {
    return builtIn.shufflePort();
  }

  @Override
  public String shuffleSecret() {
    return builtIn.shuffleSecret();
  }

  @Override
  public void close() {
    clock.shutdownNow();
    attempts.values().forEach(Attempt::cancel);
    jobs.values().forEach(NodeTaskRunner::end);
    jobs.clear();
    threads.shutdown();
    try { // these threads may still be removing files of ended jobs
      if (!threads.awaitTermination(LAST_WORK.toMillis(), TimeUnit.MILLISECONDS)) {
        LOG.warn("some children are still running, or their files could not be removed in time");
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    builtIn.close();
  }

  /** Returns a probe that starts a child for each job that needs one, and passes the others to another probe. */
  public JobProbe probe(JobProbe builtInProbe) {
    return new JobProbe() {
      @Override
      public Traits traits(JobSpec spec) throws JobRefusedException {
        return spec.needsChild() ? ask(spec, child -> child.traits(spec)) : builtInProbe.traits(spec);
      }

      @Override
      public List<byte[]> sampleKeys(JobSpec spec, List<InputRange> ranges, int recordsPerRange) throws JobRefusedException {
        return spec.needsChild() ? ask(spec, child -> child.sampleKeys(spec, ranges, recordsPerRange))
            : builtInProbe.sampleKeys(spec, ranges, recordsPerRange);
      }
    };
  }

  private interface Question<T> {
    T ask(Child child) throws Child.GoneException, JobRefusedException;
  }

  /** Starts a child only for this question, under a temporary id, because the job has no id yet. */
  private <T> T ask(JobSpec spec, Question<T> question) throws JobRefusedException {
    String id = "plan-" + UUID.randomUUID();
    JobChildren children = children(id);
    try {
      return question.ask(children.take(spec));
    } catch (Child.GoneException gone) {
      throw JobRefusedException.invalid(children.withLog("job %s: %s".formatted(spec.job(), gone.getMessage())));
    } catch (ObjectException e) {
      throw JobRefusedException.invalid(e.getMessage());
    } catch (IOException e) {
      throw JobRefusedException.invalid("cannot start a JVM for the code of job %s: %s".formatted(spec.job(), e));
    } finally {
      jobs.remove(id);
      end(children);
    }
  }

  private JobChildren children(String jobId) {
    return jobs.computeIfAbsent(jobId, id -> new JobChildren(environment, folder, id, store, threads));
  }

  /** One attempt, from starting a child to the outcome. */
  private final class Attempt {
    private final TaskWork work;
    private final Consumer<TaskProgress> progress;
    private final CompletableFuture<TaskOutcome> outcome = new CompletableFuture<>();
    private final AtomicReference<Child> child = new AtomicReference<>();
    private volatile TaskProgress latest = TaskProgress.NONE;
    private volatile boolean cancelled;

    Attempt(TaskWork work, Consumer<TaskProgress> progress) {
      this.work = work;
      this.progress = progress;
    }

    void carryOut() {
      TaskOutcome ending;
      try {
        ending = run(children(work.id().task().jobId()));
      } catch (RuntimeException bug) {
        LOG.error("{} failed inside the node", work.id(), bug);
        ending = failed("internal error, see the node's log: " + bug, false);
      }
      // Otherwise a write could arrive after the output of a failed job was deleted.
      Optional.ofNullable(child.get()).ifPresent(Child::awaitStore);
      attempts.remove(work.id());
      outcome.complete(cancelled ? new TaskOutcome.Cancelled() : ending);
    }

    private TaskOutcome run(JobChildren children) {
      try {
        Child taken = children.take(work.spec());
        child.set(taken);
        TaskOutcome ending = cancelled ? new TaskOutcome.Cancelled() : taken.run(work, this::onProgress);
        if (ending instanceof TaskOutcome.MapDone || ending instanceof TaskOutcome.ReduceDone) {
          children.giveBack(taken);
          return ending;
        }
        children.discard(taken, "was killed, because its attempt had ended");
        return ending instanceof TaskOutcome.Failed failure
            ? new TaskOutcome.Failed(children.withLog(withHeap(failure.reason())), failure.at(), failure.lasting()) : ending;
      } catch (Child.GoneException gone) {
        Optional.ofNullable(child.get()).ifPresent(taken -> children.discard(taken, "is gone"));
        environment.folder().removeAttempt(work.id()); // the child could not do so itself
        return failed(children.withLog(gone.getMessage()), false);
      } catch (JobRefusedException refused) {
        return failed(refused.getMessage(), true);
      } catch (ObjectException e) {
        return failed(e.getMessage(), e.isLasting());
      } catch (IOException e) {
        return failed("cannot start a JVM for the job's code: " + e, false);
      }
    }

    private String withHeap(String reason) {
      return reason.contains("OutOfMemoryError")
          ? "%s; the limit is flotilla.mapreduce.child.heap = %s bytes".formatted(reason, environment.settings().childHeapBytes()) : reason;
    }

    private void onProgress(TaskProgress now) {
      latest = now;
      progress.accept(now);
    }

    private TaskOutcome.Failed failed(String reason, boolean lasting) {
      Optional<RecordPosition> at = latest.at();
      return new TaskOutcome.Failed(reason, at, lasting);
    }

    void cancel() {
      cancelled = true;
      Optional.ofNullable(child.get()).ifPresent(taken -> taken.kill("was killed, because its attempt was cancelled"));
    }
  }
}
