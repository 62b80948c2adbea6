package io.flotilla.mapreduce.engine;

import io.flotilla.mapreduce.api.Job;
import io.flotilla.mapreduce.io.OversizedRecordException;
import io.flotilla.mapreduce.io.UnreadableInputException;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.RecordPosition;
import io.flotilla.mapreduce.job.TaskException;
import io.flotilla.mapreduce.job.TaskOutcome;
import io.flotilla.mapreduce.job.TaskWork;
import io.flotilla.mapreduce.objects.ObjectException;
import io.flotilla.mapreduce.sort.CorruptSegmentException;
import io.flotilla.mapreduce.stream.StreamJob;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;

/** Runs attempts on the caller's thread. Every exception is converted to an outcome. Thread-safe. */
public final class TaskExecution {
  private final TaskEnvironment environment;
  private final JobLoader loader;

  /** Creates a new job object for each attempt. */
  @FunctionalInterface
  public interface JobLoader {
    Job<?, ?, ?, ?, ?, ?> load(JobSpec spec) throws JobRefusedException;
  }

  public TaskExecution(TaskEnvironment environment, JobLoader loader) {
    this.environment = environment;
    this.loader = loader;
  }

  /** Runs an attempt to its end. Keeps the output of a successful map task, and removes all other files. */
  public TaskOutcome run(TaskWork work, AttemptControl control) {
    TaskOutcome outcome = attempt(work, control);
    if (!(outcome instanceof TaskOutcome.MapDone)) {
      environment.folder().removeAttempt(work.id());
    }
    return outcome;
  }

  private TaskOutcome attempt(TaskWork work, AttemptControl control) {
    try {
      Job<?, ?, ?, ?, ?, ?> job = work.spec().options().isStreaming()
          ? new StreamJob(work, environment.settings(), control::beat) : loader.load(work.spec());
      return switch (work) {
        case TaskWork.Mapping map -> new MapTask<>(environment, job, map, control).run();
        case TaskWork.Reducing reduce -> new ReduceTask<>(environment, job, reduce, control).run();
      };
    } catch (Throwable e) {   // the job's code may throw anything, even a stack overflow
      return outcomeOf(e, control);
    }
  }

  private static TaskOutcome outcomeOf(Throwable thrown, AttemptControl control) {
    return switch (thrown) {
      case JobRefusedException e -> new TaskOutcome.Failed(e.getMessage(), Optional.empty(), true);
      case JobCodeException e when e.getCause() instanceof TaskException ofScript -> outcomeOf(ofScript, control);
      case JobCodeException e -> new TaskOutcome.Failed(e.getMessage(), e.position(), e.isLasting());
      case OversizedRecordException e -> new TaskOutcome.Failed(e.getMessage(), Optional.of(e.position()), true);
      case UnreadableInputException e -> failed(e.getMessage(), true);
      case TaskException e -> failed(e.getMessage(), e.isLasting());
      case ObjectException e -> failed(e.getMessage(), e.isLasting());
      case UncheckedIOException e -> outcomeOf(e.getCause(), control);
      case NoSuchFileException e -> failed("file %s no longer exists".formatted(e.getFile()), true);
      case AccessDeniedException e -> failed("%s cannot be accessed".formatted(e.getFile()), true);
      case CorruptSegmentException e -> failed(e.getMessage(), false);
      case IOException e -> failed(e.toString(), false);
      default -> new TaskOutcome.Failed(JobCodeException.describe(thrown), control.position(), false);
    };
  }

  private static TaskOutcome failed(String reason, boolean lasting) {
    return new TaskOutcome.Failed(reason, Optional.<RecordPosition>empty(), lasting);
  }
}
