package io.flotilla.mapreduce.actor;

import io.flotilla.mapreduce.job.JobClient;
import io.flotilla.mapreduce.job.JobSpec;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/** Sends each request once to the current coordinator, without retries. The caller may safely repeat any request. */
public final class ClusterJobClient implements JobClient {
  /** Longer than the coordinator waits before it answers a submission, and less than the 10 s that the command line waits for a response. */
  private static final Duration LIMIT = Duration.ofSeconds(4);

  private final ActorSystem<?> system;
  private final KnownCoordinator coordinator;

  public ClusterJobClient(ActorSystem<?> system, KnownCoordinator coordinator) {
    this.system = system;
    this.coordinator = coordinator;
  }

  @Override
  public CompletionStage<JobReply> submit(JobSpec spec, String requestId) {
    return ask(replyTo -> new CoordinatorProtocol.Submit(spec, requestId, replyTo));
  }

  @Override
  public CompletionStage<JobReply> status(String jobId) {
    return ask(replyTo -> new CoordinatorProtocol.GetJob(jobId, replyTo)).thenApply(ClusterJobClient::changesNothing);
  }

  @Override
  public CompletionStage<JobReply> list() {
    return ask(CoordinatorProtocol.ListJobs::new).thenApply(ClusterJobClient::changesNothing);
  }

  @Override
  public CompletionStage<JobReply> cancel(String jobId) {
    return ask(replyTo -> new CoordinatorProtocol.CancelJob(jobId, replyTo));
  }

  private CompletionStage<JobReply> ask(Function<ActorRef<JobReply>, CoordinatorProtocol> request) {
    return coordinator.current().map(known ->
        AskPattern.<CoordinatorProtocol, JobReply>ask(known.coordinator(), request::apply, LIMIT, system.scheduler())
            .exceptionally(_ -> new JobReply.OutcomeUnknown("the coordinator on %s does not respond".formatted(known.node()))))
        .orElseGet(() -> CompletableFuture.completedFuture(new JobReply.Unavailable("no coordinator for jobs at the moment")));
  }

  private static JobReply changesNothing(JobReply reply) {
    return reply instanceof JobReply.OutcomeUnknown(var detail) ? new JobReply.Unavailable(detail) : reply;
  }
}
