package io.flotilla.mapreduce.engine;

import io.flotilla.cluster.Background;
import io.flotilla.kv.KvClient;
import io.flotilla.mapreduce.builtin.Jobs;
import io.flotilla.mapreduce.io.Folders;
import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.InputRange;
import io.flotilla.mapreduce.job.JobProbe;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.MapReduceSettings;
import io.flotilla.mapreduce.job.PlanningMarks;
import io.flotilla.mapreduce.job.TaskOutcome;
import io.flotilla.mapreduce.job.TaskProgress;
import io.flotilla.mapreduce.job.TaskRunner;
import io.flotilla.mapreduce.job.TaskWork;
import io.flotilla.mapreduce.objects.ObjectException;
import io.flotilla.mapreduce.shuffle.SegmentServer;
import io.flotilla.tls.TlsFiles;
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
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs all tasks of a node in children, and serves their map output. If a job's code crashes or hangs, only its child ends. The
 * attempt fails, and the next attempt gets a new child. As a probe, it runs the code that planning needs in the same way.
 */
public final class NodeTaskRunner implements TaskRunner, JobProbe {
  private static final Logger LOG = LoggerFactory.getLogger(NodeTaskRunner.class);
  private static final Duration LOOK_INTERVAL = Duration.ofMillis(500);
  private static final Duration LAST_WORK = Duration.ofSeconds(5);
  private static final String BUILT_IN = "built-in";

  private final TaskEnvironment environment;
  private final SegmentServer server;
  private final ChildPool.Host host;
  private final AttemptFiles attemptFiles;
  private final PlanningFiles planningFiles;
  private final MemoryWatch memory = new MemoryWatch();
  private final Map<String, ChildPool> pools = new ConcurrentHashMap<>();
  private final Map<AttemptId, ChildAttempt> attempts = new ConcurrentHashMap<>();
  private final ExecutorService threads = Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("child-task").factory());
  private final ScheduledExecutorService clock =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("child-clock").factory());

  /**
   * Removes the files that an earlier run of this node has left, and starts to serve map output.
   *
   * @param folder for the jars and the logs of jobs
   * @param taskMemoryBytes the limit for each task, read whenever a child starts
   * @throws IOException if a folder cannot be written, or the shuffle's host is not an address of this machine
   */
  public NodeTaskRunner(KvClient store, TaskEnvironment environment, Path folder, LongSupplier taskMemoryBytes) throws IOException {
    environment.folder().clear();
    Folders.remove(folder.resolve(ChildPool.RUNNING));
    MapReduceSettings settings = environment.settings();
    this.environment = environment;
    this.host = new ChildPool.Host(environment, folder, store, this::executeUnlessClosed, this::evictIdleChild, taskMemoryBytes, memory);
    this.attemptFiles = new AttemptFiles(folder.resolve("attempts"));
    this.planningFiles = new PlanningFiles(folder.resolve("attempts"));
    this.server = SegmentServer.start(environment.folder(), settings.shuffleBindHost(), settings.shufflePort(),
        settings.tls().map(TlsFiles::new));
    Background.repeat("The check of jobs' JVMs", clock, LOOK_INTERVAL, () -> look(System.nanoTime()));
  }

  @Override
  public CompletionStage<TaskOutcome> run(TaskWork work, Consumer<TaskProgress> progress) {
    ChildAttempt attempt = new ChildAttempt(environment, poolOf(work.id().task().jobId(), work.spec()), attemptFiles, work, progress);
    attempts.put(work.id(), attempt);
    try {
      threads.execute(() -> {
        attempt.carryOut();
        attempts.remove(work.id());
      });
    } catch (RejectedExecutionException _) {
      attempt.outcome.complete(new TaskOutcome.Cancelled()); // The node stops, and its worker ends only after this runner.
    }
    return attempt.outcome;
  }

  @Override
  public PlanningMarks plannings() {
    return planningFiles;
  }

  @Override
  public List<AttemptId> diedWithNode() {
    return attemptFiles.died();
  }

  @Override
  public void cancel(AttemptId id) {
    Optional.ofNullable(attempts.get(id)).ifPresent(this::cancelSoon);
  }

  /** The caller is an actor, and it can take long to kill a script that keeps starting processes. */
  private void cancelSoon(ChildAttempt attempt) {
    executeUnlessClosed(attempt::cancel);
  }

  /** The files go after the attempts, which could otherwise write new ones. */
  @Override
  public void jobEnded(String jobId) {
    List<ChildAttempt> ofJob = attempts.values().stream().filter(attempt -> attempt.jobId().equals(jobId)).toList();
    ofJob.forEach(this::cancelSoon);
    CompletableFuture<?>[] left = ofJob.stream().map(attempt -> attempt.left).toArray(CompletableFuture[]::new);
    Background.watch("The removal of a job's files", CompletableFuture.allOf(left).thenRunAsync(() -> {
      endPool(jobId);
      environment.folder().removeJob(jobId);
      attemptFiles.removeJob(jobId);
      planningFiles.removeJob(jobId);
    }, this::executeUnlessClosed));
  }

  private void executeUnlessClosed(Runnable work) {
    try {
      threads.execute(work);
    } catch (RejectedExecutionException _) {
      // Closing ends all children, and removes all files.
    }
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
    planningFiles.close();
    threads.shutdown();
    attempts.values().forEach(ChildAttempt::cancel);
    attempts.keySet().forEach(attemptFiles::remove); // An attempt that waits for the store may end too late.
    try (server; memory) {
      if (!threads.awaitTermination(LAST_WORK.toMillis(), TimeUnit.MILLISECONDS)) {
        LOG.warn("some children are still running, or their files could not be removed in time");
      }
      pools.keySet().forEach(this::endPool);
      environment.folder().clear();
    } catch (IOException e) {
      LOG.warn("Cannot remove the files in {}, will try again when this node starts", environment.folder().root(), e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** A built-in job without parameters needs no child for this. So a wrong name or path is refused at once. */
  @Override
  public Traits traits(JobSpec spec) throws JobRefusedException {
    return !spec.runsUserCode() && spec.params().isEmpty()
        ? new LocalJobProbe(environment.settings(), environment.store(), Jobs::builtIn).traits(spec)
        : ask(spec, child -> child.traits(spec));
  }

  @Override
  public List<byte[]> sampleKeys(JobSpec spec, List<InputRange> ranges, int recordsPerRange) throws JobRefusedException {
    return ask(spec, child -> child.sampleKeys(spec, ranges, recordsPerRange));
  }

  private interface Question<T> {
    T ask(Child child) throws Child.GoneException, JobRefusedException;
  }

  /** A user's job gets a pool only for this question, because the planner does not know the job's id. */
  private <T> T ask(JobSpec spec, Question<T> question) throws JobRefusedException {
    String id = "plan-" + UUID.randomUUID();
    ChildPool pool = poolOf(id, spec);
    try {
      Child child = pool.take();
      try {
        child.awaitReady(spec.options().taskTimeoutOr(environment.settings().taskTimeout()));
        pool.prepare(child);
        T answer = askUntilInterrupted(child, question);
        pool.giveBack(child);
        return answer;
      } catch (JobRefusedException | IOException refused) {
        child.kill("was killed, because its job was refused");
        throw refused;
      }
    } catch (Child.GoneException gone) {
      throw JobRefusedException.invalid(pool.withLog("job %s: %s".formatted(spec.withoutOptions().job(), gone.getMessage())));
    } catch (ObjectException e) {
      throw JobRefusedException.invalid(e.getMessage());
    } catch (IOException e) {
      throw JobRefusedException.invalid("cannot start a JVM for the code of job %s: %s".formatted(spec.withoutOptions().job(), e));
    } finally {
      endPool(id);
    }
  }

  /** A read from a child ignores interrupts. So another thread reads, and the refusal after an interrupt kills the child. */
  private <T> T askUntilInterrupted(Child child, Question<T> question) throws Child.GoneException, JobRefusedException {
    Future<T> answer = threads.submit(() -> question.ask(child));
    try {
      return answer.get();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw JobRefusedException.invalid("the planning was cancelled");
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case Child.GoneException gone -> throw gone;
        case JobRefusedException refused -> throw refused;
        default -> throw new IllegalStateException(e.getCause());
      }
    }
  }

  private ChildPool poolOf(String jobId, JobSpec spec) {
    return pools.computeIfAbsent(spec.runsUserCode() ? jobId : BUILT_IN, name -> new ChildPool(host, name, spec));
  }

  private void endPool(String name) {
    ChildPool pool = pools.remove(name);
    try {
      if (pool != null) {
        pool.end();
      }
    } catch (IOException e) {
      LOG.warn("cannot remove the files of an ended job: {}", e.toString());
    }
  }

  /** Otherwise the idle children of other jobs would need memory in addition to one JVM for each slot. */
  private void evictIdleChild() {
    for (ChildPool pool : pools.values()) {
      Optional<Child> idle = pool.takeIdle();
      if (idle.isPresent()) {
        idle.get().kill("was killed, because another job needed its memory");
        return;
      }
    }
  }

  void look(long nowNanos) {
    pools.values().forEach(ChildPool::look);
    attempts.values().forEach(attempt -> attempt.failIfStuck(nowNanos));
  }
}
