package io.flotilla.mapreduce.scheduler;

import io.flotilla.codec.Level;
import io.flotilla.codec.RecordCodec;
import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.InputSplit;
import io.flotilla.mapreduce.job.JobPlan;
import io.flotilla.mapreduce.job.TaskId;
import io.flotilla.mapreduce.job.TaskId.Phase;
import io.flotilla.raft.machine.RecordStateMachine.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The replicated table of all jobs. Immutable: {@link #apply} returns the next version, which is the same on each replica.
 *
 * @param epoch number of the current coordinator's epoch; rises with each new coordinator
 * @param coordinator unique name of the current coordinator
 * @param lastNumber number of the newest job, even if that job is no longer remembered
 * @param jobs by number
 */
public record JobRegistry(long epoch, String coordinator, long lastNumber, SortedMap<Long, JobRecord> jobs) {
  public static final JobRegistry EMPTY = new JobRegistry(0, "", 0, new TreeMap<>());
  public static final RecordCodec<JobRegistry> CODEC = RecordCodec.of(JobRegistry.class);
  /** From this level on, a job that ends early keeps the retries of its unfinished tasks. */
  private static final int ALL_RETRIES_LEVEL = 8;

  public JobRegistry {
    jobs = Collections.unmodifiableSortedMap(new TreeMap<>(jobs));
  }

  public Optional<JobRecord> find(String jobId) {
    return JobRecord.number(jobId).map(number -> jobs.get(number));
  }

  public Optional<JobRecord> findRequest(String requestId) {
    return jobs.values().stream().filter(job -> job.requestId().equals(requestId)).findFirst();
  }

  public Outcome<JobRegistry, LogReply> apply(JobCommand command) {
    return apply(command, Level.HIGHEST);
  }

  /** {@code level} is that of the group. It changes only what the summary of a job shows. */
  public Outcome<JobRegistry, LogReply> apply(JobCommand command, int level) {
    return switch (command) {
      case JobCommand.Coordinate(var who) -> {
        JobRegistry next = who.equals(coordinator) ? this : new JobRegistry(epoch + 1, who, lastNumber, jobs);
        yield new Outcome<>(next, new LogReply.Accepted(next.epoch));
      }
      case JobCommand.Change change when change.epoch() != epoch -> new Outcome<>(this, new LogReply.Deposed(epoch));
      case JobCommand.Change(_, var changes) -> {
        JobRegistry next = this;
        for (JobChange change : changes) {
          next = next.with(change, level);
        }
        yield new Outcome<>(next, new LogReply.Accepted(epoch));
      }
    };
  }

  /** The registry after one change. */
  public JobRegistry with(JobChange change) {
    return with(change, Level.HIGHEST);
  }

  private JobRegistry with(JobChange change, int level) {
    return switch (change) {
      case JobChange.Submitted submitted -> onSubmitted(submitted);
      case JobChange.SplitsAdded added -> staged(added.jobId(), stage -> onSplitsAdded(stage, added));
      case JobChange.PlanCompleted completed -> staged(completed.jobId(), stage -> onPlanCompleted(stage, completed));
      case JobChange.TaskDone done -> running(done.task(), phase -> phase.isDone(done.task().number())
          ? phase : phase.withDone(done.task().number(), done.how(), done.retries(), done.backups()));
      case JobChange.AttemptFailed failed -> running(failed.attempt().task(), phase -> onAttemptFailed(phase, failed));
      case JobChange.RecordSkipped skipped -> running(skipped.task(), phase -> onRecordSkipped(phase, skipped));
      case JobChange.MapsLost lost -> onMapsLost(lost);
      case JobChange.Decided(var jobId, var result) -> staged(jobId, stage -> onDecided(jobId, level >= ALL_RETRIES_LEVEL ? withAllRetries(stage) : stage, result));
      case JobChange.Ended ended -> onEnded(ended);
    };
  }

  private JobRegistry onSubmitted(JobChange.Submitted submitted) {
    if (findRequest(submitted.requestId()).isPresent()) {
      return this;
    }
    long number = lastNumber + 1;
    SortedMap<Long, JobRecord> more = new TreeMap<>(jobs);
    more.put(number, new JobRecord(number, submitted.requestId(), submitted.spec(), submitted.nowMillis(), new Stage.Planning(List.of())));
    return new JobRegistry(epoch, coordinator, number, more);
  }

  private static Stage onSplitsAdded(Stage stage, JobChange.SplitsAdded added) {
    if (!(stage instanceof Stage.Planning(var splits)) || added.first() > splits.size()) {
      return stage;
    }
    List<InputSplit> more = new ArrayList<>(splits.subList(0, added.first()));
    more.addAll(added.splits());
    return new Stage.Planning(more);
  }

  private static Stage onPlanCompleted(Stage stage, JobChange.PlanCompleted completed) {
    return stage instanceof Stage.Planning(var splits)
        ? new Stage.Running(new JobPlan(splits, completed.reducers(), completed.boundaries()), PhaseRecord.of(splits.size()),
            PhaseRecord.of(completed.reducers()))
        : stage;
  }

  private static PhaseRecord onAttemptFailed(PhaseRecord phase, JobChange.AttemptFailed failed) {
    int task = failed.attempt().task().number();
    return phase.isDone(task) ? phase : phase.withFailure(task,
        phase.failure(task).withFailure(failed.attempt().attempt(), failed.node(), failed.reason(), failed.at()));
  }

  private static PhaseRecord onRecordSkipped(PhaseRecord phase, JobChange.RecordSkipped skipped) {
    int task = skipped.task().number();
    return phase.withFailure(task, phase.failure(task).withBadRecord(skipped.position()));
  }

  private JobRegistry onMapsLost(JobChange.MapsLost lost) {
    JobRegistry next = this;
    for (AttemptId attempt : lost.attempts()) {
      int task = attempt.task().number();
      next = next.running(attempt.task(), phase -> {
        DoneTask done = phase.done().get(task);
        // The lost output may belong to another attempt than the one that counts.
        return done != null && done.attempt() == attempt.attempt() ? phase.withoutDone(task, lost.unreachable()) : phase;
      });
    }
    return next;
  }

  private static Stage withAllRetries(Stage stage) {
    return stage instanceof Stage.Running(var plan, var map, var reduce)
        ? new Stage.Running(plan, map.withUnfinishedRetries(), reduce.withUnfinishedRetries()) : stage;
  }

  private static Stage onDecided(String jobId, Stage stage, JobResult result) {
    return switch (stage) {
      case Stage.Planning(var splits) -> new Stage.Ending(result, PhaseSummary.of(jobId, Phase.MAP, PhaseRecord.of(splits.size())),
          PhaseSummary.of(jobId, Phase.REDUCE, PhaseRecord.of(0)));
      case Stage.Running(_, var map, var reduce) -> new Stage.Ending(result, PhaseSummary.of(jobId, Phase.MAP, map),
          PhaseSummary.of(jobId, Phase.REDUCE, reduce));
      case Stage.Ending _, Stage.Ended _ -> stage;
    };
  }

  private JobRegistry onEnded(JobChange.Ended ended) {
    JobRegistry next = staged(ended.jobId(), stage -> stage instanceof Stage.Ending(var result, var map, var reduce)
        ? new Stage.Ended(result, map, reduce, ended.nowMillis()) : stage);
    List<JobRecord> over = next.jobs.values().stream().filter(JobRecord::isEnded).toList();
    SortedMap<Long, JobRecord> kept = new TreeMap<>(next.jobs);
    // A job description may take a megabyte, and each node keeps all remembered jobs in memory.
    next.find(ended.jobId()).filter(JobRecord::isEnded).ifPresent(job -> kept.put(job.number(), job.inBrief()));
    over.subList(0, Math.max(0, over.size() - ended.remembered())).forEach(forgotten -> kept.remove(forgotten.number()));
    return new JobRegistry(epoch, coordinator, lastNumber, kept);
  }

  private JobRegistry staged(String jobId, UnaryOperator<Stage> transition) {
    return find(jobId).map(job -> {
      SortedMap<Long, JobRecord> changed = new TreeMap<>(jobs);
      changed.put(job.number(), job.withStage(transition.apply(job.stage())));
      return new JobRegistry(epoch, coordinator, lastNumber, changed);
    }).orElse(this);
  }

  private JobRegistry running(TaskId task, UnaryOperator<PhaseRecord> change) {
    return staged(task.jobId(), stage -> switch (stage) {
      case Stage.Running(var plan, var map, var reduce) when task.phase() == Phase.MAP ->
          new Stage.Running(plan, change.apply(map), reduce);
      case Stage.Running(var plan, var map, var reduce) -> new Stage.Running(plan, map, change.apply(reduce));
      case Stage.Planning _, Stage.Ending _, Stage.Ended _ -> stage;
    });
  }
}
