package io.flotilla.mapreduce.job;

import java.util.List;
import java.util.Optional;

/**
 * The current state of a job.
 *
 * @param coordinator id of the node that currently coordinates jobs
 * @param submittedMillis wall clock, milliseconds since the epoch
 * @param endedMillis wall clock, milliseconds since the epoch; empty while the job runs
 * @param counters sums over finished tasks and, while the job runs, over attempts in progress
 * @param failure which task failed, where and why
 * @param slowest the tasks that took longest, slowest first. They show skew
 * @param badRecords records that are skipped because attempts failed on them. If there are many, only some are listed
 */
public record JobStatus(String id, JobSpec spec, State state, String coordinator, long submittedMillis,
    Optional<Long> endedMillis, PhaseStatus map, PhaseStatus reduce, Counters counters, Optional<String> failure,
    List<SlowTask> slowest, List<BadRecord> badRecords) {
  /** Planning -> Running -> Succeeded. A job can change to Failed or Cancelled from Planning or Running. */
  public enum State {
    PLANNING, RUNNING, SUCCEEDED, FAILED, CANCELLED
  }

  public JobStatus {
    slowest = List.copyOf(slowest);
    badRecords = List.copyOf(badRecords);
  }

  /** Leaves out the parts that a job's code can make large. */
  public JobStatus withoutDetails() {
    return new JobStatus(id, spec, state, coordinator, submittedMillis, endedMillis, map, reduce, counters.withoutOwn(), failure,
        slowest, List.of());
  }

  /**
   * Progress of the map or the reduce phase.
   *
   * @param fraction completed share of the work, from 0 to 1, including attempts in progress
   * @param retries attempts that replaced a failed or lost attempt
   * @param backups backup attempts, started while a slow attempt was still running
   */
  public record PhaseStatus(int tasks, int idle, int inProgress, int done, double fraction, int retries, int backups) {}

  public record SlowTask(String task, String node, long millis, long medianMillis) {}

  /** A record that a task skips, and the error that attempts had on it. */
  public record BadRecord(String task, RecordPosition at, String reason) {}
}
