package io.flotilla.mapreduce.engine;

import io.flotilla.kv.KvAnswer;
import io.flotilla.kv.KvClient;
import io.flotilla.mapreduce.job.InputRange;
import io.flotilla.mapreduce.job.JobProbe;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.MapReduceSettings;
import io.flotilla.mapreduce.job.RecordPosition;
import io.flotilla.mapreduce.job.TaskOutcome;
import io.flotilla.mapreduce.job.TaskProgress;
import io.flotilla.mapreduce.objects.TaskObjects;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A JVM that runs a job's code, as seen by the node. Handles one request at a time. Any thread may kill it. */
final class Child {
  private static final Logger LOG = LoggerFactory.getLogger(Child.class);
  /**
   * Added to the task timeout. A child reports a hanging task by itself. If even this report is missing, the JVM is suspended, or is busy with
   * garbage collection.
   */
  private static final Duration FROZEN = Duration.ofSeconds(5);
  static final Duration START_LIMIT = Duration.ofSeconds(30);
  private static final Duration EXIT_GRACE = Duration.ofSeconds(5);
  private static final int BUFFER_BYTES = 8 * 1024;
  /** The exit status of a process that a signal ended is this value plus the signal's number. */
  private static final int SIGNAL_STATUS = 128;
  private static final int MAX_SIGNAL = 64;

  private final Process process;
  private final ProcessGroup group;
  private final Path folder;
  private final DataInputStream in;
  private final KvClient store;
  private final TaskObjects objects;
  private final Executor threads;
  /** Has one party for this object, and one for each request to the store that is in progress. */
  private final Phaser storeRequests = new Phaser(1);
  /** Why this node killed the child; null if it did not. */
  private final AtomicReference<String> killedBecause = new AtomicReference<>();
  private Duration silenceLimit = START_LIMIT;
  private volatile boolean isReady;
  private volatile Optional<RecordPosition> exitPosition = Optional.empty();
  private volatile long heardNanos = System.nanoTime();

  private Child(Process process, ProcessGroup group, Path folder, ChildPool.Host host) {
    this.process = process;
    this.group = group;
    this.folder = folder;
    this.store = host.store();
    this.objects = host.objects();
    this.threads = host.threads();
    this.in = new DataInputStream(new BufferedInputStream(process.getInputStream()));
  }

  /** The child ended before it answered. The message gives the cause. */
  static final class GoneException extends Exception {
    private static final long serialVersionUID = 1L;

    private GoneException(String message, Throwable cause) {
      super(message, cause);
    }
  }

  /** Starts a child, and does not wait until it is ready. Its output goes to the log. */
  static Child launch(MapReduceSettings settings, JobFiles files, JobLog log, ChildPool.Host host) throws IOException {
    ProcessGroup group = ProcessGroup.create();
    Path folder = files.newWorkingFolder();
    Process process = ChildCommand.of(settings, files, group).directory(folder.toFile()).start();
    Thread.ofPlatform().daemon().name("child-log").start(() -> copy(process.getErrorStream(), log));
    Child child = new Child(process, group, folder, host);
    TaskEnvironment node = host.environment();
    child.tell(new ChildMessage.Begin(settings.withoutTlsKey(), node.node(), node.folder().root().toAbsolutePath().toString()));
    return child;
  }

  /** Blocks until the child is ready for a request with this timeout. */
  void awaitReady(Duration taskTimeout) throws GoneException, IOException {
    if (!isReady) {
      ChildMessage message = receive();
      if (!(message instanceof ChildMessage.Ready)) {
        throw unexpected(message);
      }
      ProcessGroup.guard(process);
      isReady = true;
    }
    allowSilence(taskTimeout.plus(FROZEN));
  }

  /** Runs an attempt. Blocks until it ends. */
  TaskOutcome run(ChildMessage.Run request, Consumer<TaskProgress> progress) throws GoneException {
    send(request);
    ChildMessage message = receive(progress);
    if (!(message instanceof ChildMessage.Ended(var outcome))) {
      throw unexpected(message);
    }
    return outcome;
  }

  /** Asks the job's code for the job's properties. Blocks until it answers. */
  JobProbe.Traits traits(JobSpec spec) throws GoneException, JobRefusedException {
    send(new ChildMessage.AskTraits(spec));
    return switch (receive()) {
      case ChildMessage.TraitsAre(var traits) -> traits;
      case ChildMessage.Refused(var reason, var message) -> throw new JobRefusedException(reason, message);
      case ChildMessage other -> throw unexpected(other);
    };
  }

  /** Asks the job's code for a sample of its keys. Blocks until it answers. */
  List<byte[]> sampleKeys(JobSpec spec, List<InputRange> ranges, int recordsPerRange) throws GoneException, JobRefusedException {
    send(new ChildMessage.Sample(spec, ranges, recordsPerRange));
    return switch (receive()) {
      case ChildMessage.Sampled(var keys) -> keys;
      case ChildMessage.Refused(var reason, var message) -> throw new JobRefusedException(reason, message);
      case ChildMessage other -> throw unexpected(other);
    };
  }

  /** Its working folder. */
  Path folder() {
    return folder;
  }

  /** Whether the process is this child, or one that it has started. */
  boolean owns(LinuxProcess other) {
    return group.contains(process.pid(), other);
  }

  boolean isAlive() {
    return process.isAlive();
  }

  boolean isUsable() {
    return killedBecause.get() == null && isAlive();
  }

  /** The record at which the code called {@link System#exit}. After any other end, no record is known to be the cause. */
  Optional<RecordPosition> exitPosition() {
    return exitPosition;
  }

  /** The limit counts from now, and again from each message of the child. */
  synchronized void allowSilence(Duration limit) {
    heardNanos = System.nanoTime();
    silenceLimit = limit;
  }

  /** Kills the child if it took too long to start, to report progress or to get new work. */
  synchronized void endIfSilent() {
    if (System.nanoTime() - heardNanos > silenceLimit.toNanos()) {
      kill("was killed, because it was silent for %d s".formatted(silenceLimit.toSeconds()));
    }
  }

  /** Waits for the requests to the store that are in progress, even if the child is gone. */
  void awaitStore() {
    storeRequests.arriveAndAwaitAdvance();
  }

  void awaitEnd() {
    process.onExit().orTimeout(EXIT_GRACE.toMillis(), TimeUnit.MILLISECONDS).exceptionally(_ -> process).join();
  }

  /** Kills the child and all processes that it has started. */
  void kill(String because) {
    if (killedBecause.compareAndSet(null, because)) {
      List<ProcessHandle> others = process.descendants().toList(); // Some may have left the process group.
      process.toHandle().destroyForcibly(); // Process would also close the pipes, and so wait for a write in progress.
      others.forEach(ProcessHandle::destroyForcibly);
      group.killOthers(process.pid());
    }
  }

  private void send(ChildMessage message) throws GoneException {
    try {
      write(message);
    } catch (IOException e) {
      throw gone(e);
    }
  }

  private ChildMessage receive() throws GoneException {
    return receive(_ -> {});
  }

  /** Serves the child until it answers the current request. Its objects are closed then, or when the child is gone. */
  private ChildMessage receive(Consumer<TaskProgress> progress) throws GoneException {
    try (ObjectsForChild open = new ObjectsForChild(objects)) {
      while (true) {
        switch (read()) {
          case ChildMessage.Advanced(var advanced) -> progress.accept(advanced);
          case ChildMessage.Exiting(var at) -> exitPosition = at;
          case ChildMessage.AskStore ask -> forward(ask);
          case ChildMessage.AskObjects(var call) -> tell(new ChildMessage.ObjectsSay(open.answer(call)));
          case ChildMessage answer -> {
            return answer;
          }
        }
      }
    } catch (IOException e) {
      throw gone(e);
    }
  }

  private void forward(ChildMessage.AskStore ask) {
    CompletionStage<KvAnswer> answer = store.ask(ask.request());
    storeRequests.register();
    answer.whenComplete((_, _) -> storeRequests.arriveAndDeregister())
        .thenAcceptAsync(reply -> tell(new ChildMessage.StoreSays(ask.number(), reply)), threads);
  }

  private ChildMessage read() throws IOException {
    ChildMessage message = ChildMessage.read(in);
    heardNanos = System.nanoTime();
    return message;
  }

  /** Ignores errors. If the child cannot read, it has ended, or it will be killed because it is silent. */
  private void tell(ChildMessage message) {
    try {
      write(message);
    } catch (IOException e) {
      LOG.debug("cannot write to a child", e);
    }
  }

  private void write(ChildMessage message) throws IOException {
    synchronized (process.getOutputStream()) {
      ChildMessage.write(process.getOutputStream(), message);
    }
  }

  private GoneException unexpected(ChildMessage message) {
    return gone(new IOException("unexpected message: " + message.getClass().getSimpleName()));
  }

  /** Handles the end of the child's output, or anything unreadable in it. In both cases the child is no longer usable. */
  private GoneException gone(IOException cause) {
    boolean ended = cause instanceof EOFException || !process.isAlive();
    try {
      ended = process.waitFor(ended ? EXIT_GRACE.toMillis() : 0, TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    if (ended && !isReady) {
      kill("could not start, and ended with status " + process.exitValue());
    }
    String how = ended ? ending(process.exitValue())
        : "was killed, because it wrote to the file descriptor reserved for messages: " + cause.getMessage();
    kill(how);
    return new GoneException("the JVM of the job's code (pid %d) %s".formatted(process.pid(), killedBecause.get()), cause);
  }

  /** A status between the two limits has two possible causes, because the operating system reports both in the same way. */
  private static String ending(int status) {
    int signal = status - SIGNAL_STATUS;
    return signal > 0 && signal <= MAX_SIGNAL ? "was killed by signal %d, or the code called System.exit(%d)".formatted(signal, status)
        : "exited because the code called System.exit(%d)".formatted(status);
  }

  private static void copy(InputStream printed, JobLog log) {
    byte[] buffer = new byte[BUFFER_BYTES];
    try (printed) {
      for (int count = printed.read(buffer); count >= 0; count = printed.read(buffer)) {
        log.write(buffer, count);
      }
    } catch (IOException e) {
      LOG.debug("a child's output ended", e);
    }
  }
}
