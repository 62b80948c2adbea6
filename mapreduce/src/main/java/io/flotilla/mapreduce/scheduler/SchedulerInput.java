package io.flotilla.mapreduce.scheduler;

import io.flotilla.mapreduce.job.JobPlan;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.JobSpec;
import java.util.Optional;

/** An input of the {@link Scheduler}. {@code client} numbers the waiting clients. Each gets one {@link SchedulerEffect.Reply}. */
public sealed interface SchedulerInput {
  /** Sent regularly, so that timeouts take effect. */
  record Ticked() implements SchedulerInput {}

  /** A worker's heartbeat. */
  record Reported(WorkerReport report) implements SchedulerInput {}

  /** The node has died this often while it was planning the job. */
  record DiedPlanning(String node, String jobId, int deaths) implements SchedulerInput {}

  record SubmitRequested(long client, JobSpec spec, String requestId) implements SchedulerInput {}

  record CancelRequested(long client, String jobId) implements SchedulerInput {}

  record StatusRequested(long client, String jobId) implements SchedulerInput {}

  record ListRequested(long client) implements SchedulerInput {}

  /** {@link SchedulerEffect.Plan} succeeded. */
  record Planned(String jobId, JobPlan plan) implements SchedulerInput {}

  /** {@link SchedulerEffect.PrepareOutput} succeeded. */
  record OutputPrepared(String jobId) implements SchedulerInput {}

  /** The job cannot run as submitted. */
  record Refused(String jobId, JobRefusedException.Reason reason, String why) implements SchedulerInput {}

  /** The result of {@link SchedulerEffect.CommitOutput}. */
  record OutputCommitted(String jobId, Optional<String> failure) implements SchedulerInput {}

  /** {@link SchedulerEffect.AbortOutput} is finished. */
  record OutputAborted(String jobId) implements SchedulerInput {}
}
