package io.flotilla.mapreduce.job;

import io.flotilla.codec.Since;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Submits, watches and cancels jobs, from any node. Thread-safe. The stages complete exceptionally only because of bugs. */
public interface JobClient {
  /**
   * Submits a job.
   *
   * @param requestId identifies the request. A repeated request with the same id gets the same answer and starts no second job
   */
  CompletionStage<JobReply> submit(JobSpec spec, String requestId);

  /** Returns {@link JobReply.Found} or {@link JobReply.NotFound}. */
  CompletionStage<JobReply> status(String jobId);

  /** Returns all remembered jobs, newest first, as {@link JobReply.Listed}. */
  CompletionStage<JobReply> list();

  /** Cancels a job and returns it as {@link JobReply.Found}. Does not change a job that has already ended. */
  CompletionStage<JobReply> cancel(String jobId);

  /** The result of a request. */
  sealed interface JobReply {
    record Submitted(JobStatus job) implements JobReply {}

    record Found(JobStatus job) implements JobReply {}

    record Listed(List<JobStatus> jobs) implements JobReply {
      public Listed {
        jobs = List.copyOf(jobs);
      }
    }

    record NotFound(String detail) implements JobReply {}

    record Conflict(String detail) implements JobReply {}

    record Invalid(String detail) implements JobReply {}

    /** The job was not submitted. It may fit when other jobs have ended. */
    @Since(8)
    record QueueFull(String detail) implements JobReply {}

    /** Nothing was done, because no coordinator is available at the moment. */
    record Unavailable(String detail) implements JobReply {}

    /** The request was sent, but not answered in time. It may have been carried out. Repeat it with the same request id. */
    record OutcomeUnknown(String detail) implements JobReply {}
  }
}
