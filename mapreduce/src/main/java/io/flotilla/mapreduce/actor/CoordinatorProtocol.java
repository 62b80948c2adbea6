package io.flotilla.mapreduce.actor;

import io.flotilla.codec.Since;
import io.flotilla.mapreduce.job.JobClient.JobReply;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.scheduler.WorkerReport;
import org.apache.pekko.actor.typed.ActorRef;

/** Messages from workers and clients to the coordinator. A node that does not coordinate answers {@link JobReply.Unavailable}. */
public sealed interface CoordinatorProtocol extends MapReduceCoordinator.Command {
  interface ClientRequest {
    ActorRef<JobReply> replyTo();
  }

  /** A heartbeat; also sent at once when an attempt ends. */
  record Report(WorkerReport report) implements CoordinatorProtocol {}

  /** Comes before each {@link Report} of a node that has died while it was planning this job, until the job has ended. */
  @Since(8)
  record DiedPlanning(String node, String jobId, int deaths) implements CoordinatorProtocol {}

  /** Answered when the job is planned and its output location exists, when it is refused, or after a time limit. */
  record Submit(JobSpec spec, String requestId, ActorRef<JobReply> replyTo) implements CoordinatorProtocol, ClientRequest {}

  /** Answered when the job has ended, or after a time limit. */
  record CancelJob(String jobId, ActorRef<JobReply> replyTo) implements CoordinatorProtocol, ClientRequest {}

  record GetJob(String jobId, ActorRef<JobReply> replyTo) implements CoordinatorProtocol, ClientRequest {}

  record ListJobs(ActorRef<JobReply> replyTo) implements CoordinatorProtocol, ClientRequest {}
}
