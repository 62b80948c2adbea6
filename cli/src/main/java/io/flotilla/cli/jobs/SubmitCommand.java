package io.flotilla.cli.jobs;

import static io.flotilla.cli.common.Json.JSON;

import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.mapreduce.job.Counters;
import io.flotilla.mapreduce.job.JobOptions;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.os.UserPaths;
import io.flotilla.text.Quantities;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Pause;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Submits a job and follows it until it ends, even if nodes fail in the meantime. */
abstract class SubmitCommand implements Callable<Integer> {
  static final String ENDINGS = "After Ctrl-C the job keeps running, unless --cancel-on-interrupt is given.%n"
      + "Exit status: 0 the job succeeded (with --no-wait: was accepted), 1 failed or cancelled, 2 wrong usage.";

  private static final String GLOB_CHARACTERS = "[\\\\*?\\[\\]{}]";
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(250);
  /** Time for a cluster that has lost its majority to recover. */
  private static final Duration PATIENCE_WHILE_FOLLOWING = Duration.ofMinutes(2);

  @Spec
  private CommandSpec spec;

  @Mixin
  private EndpointOptions endpoints;

  @Option(names = "--input", required = true, arity = "1..*", paramLabel = "GLOB",
      description = "input files, s3://BUCKET/GLOB for objects, kv:PREFIX for keys of the store, table:TABLE/COLUMN for a column, "
          + "or table:TABLE for whole rows. Takes all words up to the next option")
  private List<String> input;

  @Option(names = "--output", required = true, paramLabel = "DIR",
      description = "a folder or s3://BUCKET/FOLDER that does not exist yet, kv:PREFIX for keys of the store, "
          + "or table:TABLE/COLUMN for a column")
  private String output;

  @Option(names = "--encoding", paramLabel = "NAME",
      description = "encoding of the input, such as ISO-8859-1, windows-1252 or Shift_JIS. The job gets it as UTF-8. "
          + "A byte order mark takes precedence (default: UTF-8)")
  private String encoding;

  @Option(names = "--reducers", paramLabel = "R",
      description = "number of reduce tasks, each of which writes one output file; 0: map tasks write the output, unsorted "
          + "(default: set in the cluster's configuration)")
  private Integer reducers;

  @Option(names = "--file", paramLabel = "FILE",
      description = "file or s3://BUCKET/KEY that is copied into each task's working folder; may be repeated, up to 64 MiB together")
  private List<String> files = new ArrayList<>();

  @Option(names = "--task-timeout", paramLabel = "SECONDS",
      description = "how long a task may show no sign of life (default: set in the cluster's configuration; at least 600 for scripts)")
  private Integer taskTimeoutSeconds;

  @Option(names = "--param", paramLabel = "KEY=VALUE", description = "parameter for the job; may be repeated")
  private Map<String, String> params = new LinkedHashMap<>();

  @Option(names = "--no-wait", description = "return once the job is accepted")
  private boolean noWait;

  @Option(names = "--cancel-on-interrupt", description = "Ctrl-C cancels the job")
  private boolean cancelOnInterrupt;

  @Option(names = "--json", description = "print the job as JSON when it finishes")
  private boolean json;

  /** Adds the name of the job, and the options for its code. */
  abstract void describeCode(ObjectNode submission);

  @Override
  public Integer call() throws IOException, InterruptedException {
    ObjectNode submission = submission();
    JobsApi jobs = new JobsApi(endpoints.open());
    JobView accepted = jobs.submit(submission, MapReduceCommand.PATIENCE);
    if (noWait) {
      out().println(json ? accepted.json() : accepted.id());
      return 0;
    }
    say("%s submitted".formatted(accepted.id()));
    JobView ended = follow(jobs, accepted);
    if (json) {
      out().println(ended.json());
    } else {
      JobSummary.print(out(), ended);
    }
    if (ended.hasSucceeded() && ended.counter(Counters.SKIPPED_RECORDS) > 0) {
      say("warning: the output is incomplete, because %s skipped %s"
          .formatted(ended.id(), Quantities.count(ended.counter(Counters.SKIPPED_RECORDS), "bad record")));
    }
    return ended.hasSucceeded() ? 0 : 1;
  }

  private ObjectNode submission() {
    ObjectNode submission = JSON.createObjectNode();
    describeCode(submission);
    ArrayNode globs = submission.putArray("input");
    input.forEach(glob -> globs.add(absoluteGlob(glob)));
    submission.put("output", isInStore(output) ? output : absolute("--output", output).toString());
    if (encoding != null) {
      submission.put("encoding", encoding);
    }
    if (reducers != null) {
      submission.put("reducers", within("--reducers", reducers, 0, JobSpec.MAX_REDUCERS));
    }
    submission.set("params", JSON.valueToTree(params));
    files.forEach(file -> submission.withArrayProperty("files").add(fileOrObject("--file", file)));
    if (taskTimeoutSeconds != null) {
      submission.put("taskTimeoutSeconds", within("--task-timeout", taskTimeoutSeconds, 1, JobOptions.MAX_TIMEOUT_SECONDS));
    }
    return submission;
  }

  final int within(String option, int value, int min, int max) {
    if (value < min || value > max) {
      throw usage("%s is %d to %d, not %d".formatted(option, min, max, value));
    }
    return value;
  }

  final String fileOrObject(String option, String file) {
    return file.startsWith(JobSpec.OBJECTS) ? file : absolute(option, file).toString();
  }

  private static boolean isInStore(String place) {
    return place.startsWith(JobSpec.STORE) || place.startsWith(JobSpec.TABLE) || place.startsWith(JobSpec.OBJECTS);
  }

  /** Makes a glob absolute. If a file with exactly this name exists, the shell has already expanded the glob, so the name is escaped. */
  private String absoluteGlob(String glob) {
    if (isInStore(glob)) {
      return glob;
    }
    Path file = absolute("--input", glob);
    return Files.exists(file) ? escaped(file)
        : Path.of(escaped(Path.of("").toAbsolutePath())).resolve(UserPaths.of(glob)).normalize().toString();
  }

  private static String escaped(Path path) {
    return path.toString().replaceAll(GLOB_CHARACTERS, "\\\\$0");
  }

  private Path absolute(String option, String path) {
    try {
      return UserPaths.of(path).toAbsolutePath().normalize();
    } catch (IllegalArgumentException e) {
      throw usage("%s is not a valid path: %s".formatted(option, e.getMessage()));
    }
  }

  private JobView follow(JobsApi jobs, JobView accepted) throws IOException, InterruptedException {
    AtomicBoolean ended = new AtomicBoolean();
    Thread onInterrupt = new Thread(() -> {
      if (!ended.get()) {
        onInterrupt(jobs, accepted.id());
      }
    }, "on-interrupt");
    Runtime.getRuntime().addShutdownHook(onInterrupt);
    try (JobProgress progress = JobProgress.of(err())) {
      JobView job = accepted;
      while (!job.hasEnded()) {
        Pause.of(BETWEEN_LOOKS);
        job = jobs.status(job.id(), PATIENCE_WHILE_FOLLOWING);
        progress.show(job);
      }
      return job;
    } catch (IOException e) {
      throw new IOException("%s; %s may still be running".formatted(e.getMessage(), accepted.id()), e);
    } finally {
      ended.set(true);
    }
  }

  private void onInterrupt(JobsApi jobs, String id) {
    if (!cancelOnInterrupt) {
      say("%n%s keeps running: 'flotilla mr status %s' shows it, 'flotilla mr cancel %s' cancels it.".formatted(id, id, id));
      return;
    }
    try {
      say("%n%s".formatted(jobs.cancel(id, MapReduceCommand.PATIENCE).cancellation()));
    } catch (IOException | CommandFailedException e) {
      say("%n%s could not be cancelled and may still be running: %s".formatted(id, e.getMessage()));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private ParameterException usage(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  private void say(String line) {
    err().println(line);
    err().flush();
  }

  private PrintWriter out() {
    return spec.commandLine().getOut();
  }

  private PrintWriter err() {
    return spec.commandLine().getErr();
  }
}
