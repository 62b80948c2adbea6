package io.flotilla.mapreduce.scheduler;

import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.JobClient.JobReply;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.TaskWork;

/** An action that the {@link Scheduler} requests. {@link SchedulerStep} explains the order. */
public sealed interface SchedulerEffect {
  /** An effect that may block, and that gives a {@link SchedulerInput}. */
  sealed interface Slow extends SchedulerEffect {}

  /** Appends the change to the replicated log. */
  record Append(JobChange change) implements SchedulerEffect {}

  /** Tells a worker to run this attempt, unless it already knows the attempt. If the message is lost, the scheduler sends it again. */
  record Start(String node, TaskWork work, boolean backup) implements SchedulerEffect {}

  /** Tells a worker to end this attempt. */
  record Cancel(String node, AttemptId attempt) implements SchedulerEffect {}

  /** Tells a worker that the end of this attempt is in the log. */
  record Acknowledge(String node, AttemptId attempt) implements SchedulerEffect {}

  /** Tells a worker that the job has ended, so that it removes the job's files. */
  record Forget(String node, String jobId) implements SchedulerEffect {}

  /** Divides the job into tasks. Answered by {@link SchedulerInput.Planned} or {@link SchedulerInput.Refused}. */
  record Plan(String jobId, JobSpec spec, int slots) implements Slow {}

  /** Interrupts the job's {@link Plan}, whose answer may then be missing. */
  record StopPlanning(String jobId) implements SchedulerEffect {}

  /** Creates the output location. Answered by {@link SchedulerInput.OutputPrepared} or {@link SchedulerInput.Refused}. */
  record PrepareOutput(String jobId, JobSpec spec) implements Slow {}

  /** Answered by {@link SchedulerInput.OutputCommitted}. */
  record CommitOutput(String jobId, JobSpec spec) implements Slow {}

  /** Answered by {@link SchedulerInput.OutputAborted}. */
  record AbortOutput(String jobId, JobSpec spec) implements Slow {}

  /** Answers a waiting client. */
  record Reply(long client, JobReply reply) implements SchedulerEffect {}
}
