package io.flotilla.mapreduce.engine;

import io.flotilla.kv.KvClient;
import io.flotilla.mapreduce.io.Folders;
import io.flotilla.mapreduce.io.RecordStore;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.objects.NodeObjects;
import io.flotilla.mapreduce.objects.TaskObjects;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * The children of one user's job on this node, or those of all built-in jobs. Each child runs one request at a time, and is reused
 * after a success. The children share a log. Thread-safe. The lock is never held during I/O, because the disk may hang.
 */
final class ChildPool {
  /** Contains a folder for each pool. */
  static final String RUNNING = "running";
  /** A longer time would save restarts if several jobs share the slots, but an idle child needs memory. */
  private static final Duration IDLE_LIMIT = Duration.ofSeconds(10);
  /** The next job then finds compiled code. */
  private static final Duration BUILT_IN_IDLE_LIMIT = Duration.ofMinutes(1);
  private static final long LOG_BYTES = 1024 * 1024;
  /** Number of jobs whose log is kept. */
  private static final int LOGS = 50;

  /**
   * What all pools of a node share.
   *
   * @param root the folder for their files and logs
   * @param threads may block
   * @param beforeLaunch makes room for another JVM
   * @param taskMemoryBytes the limit for a new child and its processes
   */
  record Host(TaskEnvironment environment, Path root, KvClient store, Executor threads, Runnable beforeLaunch,
      LongSupplier taskMemoryBytes, MemoryWatch memory) {
    TaskObjects objects() {
      return environment.store().map(RecordStore::objects).orElse(NodeObjects.OFF);
    }
  }

  private final Host host;
  private final JobFiles files;
  private final Path logs;
  private final JobLog log;
  private final boolean runsUserCode;
  private final Deque<Child> idle = new ArrayDeque<>();
  private final Set<Child> all = new HashSet<>();

  ChildPool(Host host, String name, JobSpec spec) {
    this.host = host;
    this.files = new JobFiles(host.root().resolve(RUNNING).resolve(name), spec, host.objects());
    this.logs = host.root().resolve("logs");
    this.log = new JobLog(logs, name, LOG_BYTES);
    this.runsUserCode = spec.runsUserCode();
  }

  /** Adds the path of the log to the reason of a failure. */
  String withLog(String reason) {
    return log.exists() ? "%s; what the job printed is in %s".formatted(reason, log.file()) : reason;
  }

  /** Returns an idle child, or launches one. The caller must give it back or kill it. Blocks. */
  Child take() throws IOException, JobRefusedException {
    Optional<Child> waiting = takeIdle();
    if (waiting.isPresent()) {
      return waiting.get();
    }
    files.fetch();
    host.beforeLaunch().run();
    long memoryBytes = host.taskMemoryBytes().getAsLong();
    Child child = Child.launch(host.environment().settings().withTaskMemory(memoryBytes), files, log, host);
    if (runsUserCode) { // The heap's limit is enough for a built-in job.
      host.memory().add(child, memoryBytes);
    }
    synchronized (this) {
      all.add(child);
    }
    return child;
  }

  /** Gives the child the job's side files for its next request. Blocks. */
  void prepare(Child child) throws IOException {
    files.copySideFiles(child.folder());
  }

  synchronized Optional<Child> takeIdle() {
    idle.removeIf(child -> !child.isUsable());
    Optional<Child> child = Optional.ofNullable(idle.pollFirst());
    child.ifPresent(taken -> taken.allowSilence(Child.START_LIMIT));
    return child;
  }

  synchronized void giveBack(Child child) {
    child.allowSilence(runsUserCode ? IDLE_LIMIT : BUILT_IN_IDLE_LIMIT);
    idle.addFirst(child);
  }

  /** Kills the children that have been silent or idle for too long. */
  synchronized void look() {
    all.forEach(Child::endIfSilent);
    for (Child ended : all.stream().filter(child -> !child.isAlive()).toList()) {
      all.remove(ended);
      ended.kill("has ended"); // It may have left processes.
      host.threads().execute(() -> files.removeWorkingFolder(ended.folder()));
    }
  }

  /** Kills all children, and removes their files except the log. Blocks. */
  void end() throws IOException {
    List<Child> left;
    synchronized (this) {
      left = List.copyOf(all);
    }
    left.forEach(child -> child.kill("was killed, because its job had ended"));
    left.forEach(Child::awaitEnd);
    log.close();
    Folders.remove(files.folder());
    JobLog.deleteOldest(logs, LOGS);
  }
}
