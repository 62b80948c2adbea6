package io.flotilla.mapreduce.engine;

import io.flotilla.mapreduce.builtin.Jobs;
import io.flotilla.mapreduce.io.RecordStore;
import io.flotilla.mapreduce.io.WorkFolder;
import io.flotilla.mapreduce.job.DiskFloor;
import io.flotilla.mapreduce.job.JobOptions;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.TaskOutcome;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The main class of a child: a JVM that runs one user's job, or built-in jobs. The node sends requests on standard input, and the child answers on
 * standard output. The job's code cannot use either. What it prints goes to standard error, and from there to the job's log. The child exits
 * when its standard input ends, because then the node is gone.
 */
public final class ChildMain {
  private static final int STACK_LINES = 6;

  private final DataInputStream in;
  private final OutputStream out;
  private final ProcessGroup group;
  private final StoreOfNode store = new StoreOfNode(this::send);
  private final ObjectsOfNode objects = new ObjectsOfNode(this::send);
  private final ScheduledExecutorService clock =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("clock").factory());
  private final Duration taskTimeout;
  private final TaskExecution execution;
  private final LocalJobProbe probe;
  private volatile DiskFloor floor = DiskFloor.NONE;
  private volatile Optional<Request> current = Optional.empty();

  private ChildMain(DataInputStream in, OutputStream out, ProcessGroup group, ChildMessage.Begin begin) {
    this.in = in;
    this.out = out;
    this.group = group;
    TaskEnvironment environment = new TaskEnvironment(begin.settings(), begin.node(), new WorkFolder(Path.of(begin.folder())),
        Optional.of(new RecordStore(store, objects)), () -> floor);
    // The job's jar is on the class path.
    TaskExecution.JobLoader loader = spec -> spec.jar().isEmpty() ? Jobs.builtIn(spec) : Jobs.load(spec, ChildMain.class.getClassLoader());
    this.taskTimeout = environment.settings().taskTimeout();
    this.execution = new TaskExecution(environment, loader);
    this.probe = new LocalJobProbe(environment.settings(), environment.store(), loader);
  }

  /** Started only by a {@link ChildPool}. The argument is the tag of its {@link ProcessGroup}. */
  public static void main(String[] args) throws IOException {
    DataInputStream in = new DataInputStream(new BufferedInputStream(new FileInputStream(FileDescriptor.in)));
    OutputStream out = new FileOutputStream(FileDescriptor.out);
    System.setIn(InputStream.nullInputStream());
    System.setOut(System.err);
    new ChildMain(in, out, new ProcessGroup(Long.parseLong(args[0])), (ChildMessage.Begin) ChildMessage.read(in)).serve();
  }

  private void serve() {
    // If the job's code calls System.exit, the node must know at which record that happened (§4.6 of the paper).
    Runtime.getRuntime().addShutdownHook(new Thread(() -> current.ifPresent(Request::tellPosition), "report-exit"));
    send(new ChildMessage.Ready());
    try {
      while (true) {
        switch (ChildMessage.read(in)) {
          case ChildMessage.StoreSays says -> store.onReply(says);
          case ChildMessage.ObjectsSay(var answer) -> objects.onAnswer(answer);
          case ChildMessage.Request message -> begin(new Request(message));
          case ChildMessage other -> throw new IOException("not a message to a child: " + other);
        }
      }
    } catch (EOFException _) {
      // The node is gone.
    } catch (IOException | OutOfMemoryError e) {
      System.err.println("cannot read the node's message: " + e);
    } finally {
      leave();
    }
  }

  private void begin(Request request) {
    current = Optional.of(request);
    request.thread.start();
  }

  /** Exits at once, without running shutdown hooks or waiting for the job's code. */
  private void leave() {
    try {
      ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
      group.killOthers(ProcessHandle.current().pid());
    } finally {
      Runtime.getRuntime().halt(0);
    }
  }

  private synchronized void send(ChildMessage message) {
    try {
      ChildMessage.write(out, message);
    } catch (IOException _) { // the node is gone
      leave();
    }
  }

  /** A request from the node, handled on its own thread. */
  private final class Request {
    private final ChildMessage.Request message;
    private final Duration timeout;
    private final Thread thread;
    private final AttemptControl control = new AttemptControl(progress -> send(new ChildMessage.Advanced(progress)));

    Request(ChildMessage.Request message) {
      this.message = message;
      this.timeout = message.spec().options().taskTimeoutOr(taskTimeout);
      this.thread = Thread.ofPlatform().daemon().name("task").unstarted(this::carryOut);
    }

    private void carryOut() {
      long tickMillis = AttemptControl.tickMillis(timeout);
      Future<?> ticks = clock.scheduleWithFixedDelay(this::tick, tickMillis, tickMillis, TimeUnit.MILLISECONDS);
      ChildMessage answer;
      try {
        answer = handle();
      } catch (JobRefusedException refused) {
        answer = new ChildMessage.Refused(refused.reason(), refused.getMessage());
      } catch (Throwable whatever) { // even an Error, because the node needs the reason for the failure
        answer = failure(JobCodeException.describe(whatever));
      }
      ticks.cancel(false);
      current = Optional.empty();
      send(answer);
    }

    private ChildMessage handle() throws JobRefusedException {
      return switch (message) {
        case ChildMessage.Run(var latestFloor, var work) -> {
          floor = latestFloor;
          yield new ChildMessage.Ended(execution.run(work, control));
        }
        case ChildMessage.AskTraits(var spec) -> new ChildMessage.TraitsAre(probe.traits(spec));
        case ChildMessage.Sample(var spec, var ranges, var recordsPerRange) ->
          new ChildMessage.Sampled(probe.sampleKeys(spec, ranges, recordsPerRange));
      };
    }

    private ChildMessage failure(String reason) {
      return message instanceof ChildMessage.Run
          ? new ChildMessage.Ended(new TaskOutcome.Failed(reason, control.position(), false))
          : new ChildMessage.Refused(JobRefusedException.Reason.INVALID, reason);
    }

    private void tick() {
      control.requestProgress();
      if (control.isHanging(timeout)) {
        sendAndLeave(failure(whyHanging()));
      }
    }

    private String whyHanging() {
      JobOptions options = message.spec().options();
      if (options.isStreaming()) {
        return "the script neither read nor wrote for %d ms (--task-timeout)".formatted(timeout.toMillis());
      }
      return "no record was finished for %d ms (%s); it was %s".formatted(timeout.toMillis(),
          options.taskTimeout().isPresent() ? "--task-timeout" : "flotilla.mapreduce.task-timeout", stack());
    }

    private void sendAndLeave(ChildMessage message) {
      send(message);
      leave();
    }

    private void tellPosition() {
      if (message instanceof ChildMessage.Run) {
        send(new ChildMessage.Exiting(control.position()));
      }
    }

    private String stack() {
      return Arrays.stream(thread.getStackTrace()).limit(STACK_LINES).map(frame -> "at " + frame).collect(Collectors.joining(", "));
    }
  }
}
