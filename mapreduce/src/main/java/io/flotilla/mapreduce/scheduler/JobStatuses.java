package io.flotilla.mapreduce.scheduler;

import io.flotilla.codec.RecordCodec;
import io.flotilla.mapreduce.job.Counters;
import io.flotilla.mapreduce.job.JobClient;
import io.flotilla.mapreduce.job.JobStatus;
import io.flotilla.mapreduce.job.JobStatus.PhaseStatus;
import io.flotilla.mapreduce.job.JobStatus.SlowTask;
import io.flotilla.mapreduce.job.JobStatus.State;
import io.flotilla.mapreduce.job.TaskId;
import io.flotilla.mapreduce.job.TaskId.Phase;
import io.flotilla.mapreduce.job.TaskProgress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Converts jobs to the form that users see. */
public final class JobStatuses {
  private static final RecordCodec<JobStatus> CODEC = RecordCodec.of(JobStatus.class);

  private JobStatuses() {}

  /** The list for one message. Once half of the message is full, jobs lose their details. Once it is full, the list ends. */
  static JobClient.JobReply listed(SchedulerState state, int maxBytes) {
    List<JobStatus> listed = new ArrayList<>();
    long bytes = 0;
    for (JobStatus job : all(state)) {
      JobStatus shown = bytes < maxBytes / 2 ? job : job.withoutDetails();
      bytes += CODEC.encode(shown).length;
      if (bytes > maxBytes) {
        break;
      }
      listed.add(shown);
    }
    return new JobClient.JobReply.Listed(listed);
  }

  /** Returns all jobs, newest first. Their descriptions are shortened. */
  public static List<JobStatus> all(SchedulerState state) {
    return state.jobs().jobs().values().stream().filter(job -> !job.isRefused())
        .sorted(Comparator.comparingLong(job -> -job.number())).map(job -> of(state, job.inBrief())).toList();
  }

  /** Returns one job, including its attempts in progress. */
  public static JobStatus of(SchedulerState state, JobRecord job) {
    return switch (job.stage()) {
      case Stage.Planning _ -> status(state, job, State.PLANNING, none(), none(), Counters.NONE, Optional.empty(),
          List.of(), Optional.empty());
      case Stage.Running(_, var map, var reduce) -> running(state, job, map, reduce);
      case Stage.Ending(var result, var map, var reduce) -> over(state, job, result, map, reduce, Optional.empty());
      case Stage.Ended(var result, var map, var reduce, var endedMillis) ->
          over(state, job, result, map, reduce, Optional.of(endedMillis));
    };
  }

  private static JobStatus running(SchedulerState state, JobRecord job, PhaseRecord map, PhaseRecord reduce) {
    Map<TaskId, TaskProgress> mapProgress = progress(state, job.id(), Phase.MAP);
    Map<TaskId, TaskProgress> reduceProgress = progress(state, job.id(), Phase.REDUCE);
    Counters counters = Stream.of(mapProgress, reduceProgress).flatMap(tasks -> tasks.values().stream()).map(TaskProgress::counters)
        .reduce(map.counters().plus(reduce.counters()), Counters::plus);
    return status(state, job, State.RUNNING, phase(state, job.id(), Phase.MAP, map, mapProgress),
        phase(state, job.id(), Phase.REDUCE, reduce, reduceProgress), counters, Optional.empty(),
        List.of(PhaseSummary.of(job.id(), Phase.MAP, map), PhaseSummary.of(job.id(), Phase.REDUCE, reduce)), Optional.empty());
  }

  /** A job counts as running until its cleanup is finished. The cleanup itself is not shown. */
  private static JobStatus over(SchedulerState state, JobRecord job, JobResult result, PhaseSummary map, PhaseSummary reduce,
      Optional<Long> endedMillis) {
    return status(state, job, endedMillis.isPresent() ? result.state() : State.RUNNING, phase(map, result), phase(reduce, result),
        map.counters().plus(reduce.counters()), result.failure(), List.of(map, reduce), endedMillis);
  }

  /** Returns the progress of each task in progress. If a task has several attempts, the most advanced one counts. */
  private static Map<TaskId, TaskProgress> progress(SchedulerState state, String jobId, Phase phase) {
    Map<TaskId, TaskProgress> best = new LinkedHashMap<>();
    state.attempts().values().stream()
        .filter(attempt -> !attempt.cancelled() && attempt.id().task().jobId().equals(jobId) && attempt.id().task().phase() == phase)
        .forEach(attempt -> best.merge(attempt.id().task(), attempt.progress(),
            (one, other) -> one.fraction() >= other.fraction() ? one : other));
    return best;
  }

  private static PhaseStatus phase(SchedulerState state, String jobId, Phase phase, PhaseRecord record,
      Map<TaskId, TaskProgress> progress) {
    double begun = progress.values().stream().mapToDouble(TaskProgress::fraction).sum();
    double fraction = record.tasks() == 0 ? 1 : Math.min(1, (record.done().size() + begun) / record.tasks());
    List<AttemptCounts> counts = state.attemptCounts().entrySet().stream()
        .filter(task -> task.getKey().jobId().equals(jobId) && task.getKey().phase() == phase).map(Map.Entry::getValue).toList();
    return new PhaseStatus(record.tasks(), record.tasks() - record.done().size() - progress.size(), progress.size(),
        record.done().size(), fraction, record.retries() + counts.stream().mapToInt(AttemptCounts::retries).sum(),
        record.backups() + counts.stream().mapToInt(AttemptCounts::backups).sum());
  }

  /** A phase without tasks is complete if the job has succeeded. Otherwise the job may not even have been planned. */
  private static PhaseStatus phase(PhaseSummary summary, JobResult result) {
    double fraction = result.state() == State.SUCCEEDED ? 1 : (double) summary.done() / Math.max(1, summary.tasks());
    return new PhaseStatus(summary.tasks(), summary.tasks() - summary.done(), 0, summary.done(), fraction, summary.retries(),
        summary.backups());
  }

  private static PhaseStatus none() {
    return new PhaseStatus(0, 0, 0, 0, 0, 0, 0);
  }

  private static List<SlowTask> slowest(List<PhaseSummary> halves) {
    return halves.stream().flatMap(half -> half.slowest().stream()).sorted(Comparator.comparingLong(task -> -task.millis())).toList();
  }

  private static JobStatus status(SchedulerState state, JobRecord job, State shown, PhaseStatus map, PhaseStatus reduce,
      Counters counters, Optional<String> failure, List<PhaseSummary> halves, Optional<Long> endedMillis) {
    return new JobStatus(job.id(), job.spec(), shown, state.node(), job.submittedMillis(), endedMillis, map, reduce,
        counters, failure, slowest(halves), halves.stream().flatMap(half -> half.badRecords().stream()).toList());
  }
}
