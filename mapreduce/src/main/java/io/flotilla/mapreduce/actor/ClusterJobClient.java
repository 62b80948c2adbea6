package io.flotilla.mapreduce.actor;

import io.flotilla.cluster.client.ClientTime;
import io.flotilla.mapreduce.job.JobClient;
import io.flotilla.mapreduce.job.JobSpec;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/** Sends each request to the current coordinator, and waits while there is none. The caller may safely repeat any request. */
public final class ClusterJobClient implements JobClient {
  /** Longer than the coordinator waits before it answers a submission, and less than the 10 s that the command line waits for a response. */
  private static final Duration LIMIT = Duration.ofSeconds(4);

  private final ClientTime time;
  private final KnownCoordinator coordinator;
  private final Duration maxWait;

  /** A request is refused if no coordinator has taken it within {@code maxWait}. */
  public ClusterJobClient(ClientTime time, KnownCoordinator coordinator, Duration maxWait) {
    this.time = time;
    this.maxWait = maxWait;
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
    long deadlineNanos = time.nanos() + maxWait.toNanos();
    return time.repeat(() -> askOnce(request), ClientTime.RETRY_PAUSE,
        reply -> reply instanceof JobReply.Unavailable && time.until(deadlineNanos).isPositive());
  }

  private CompletionStage<JobReply> askOnce(Function<ActorRef<JobReply>, CoordinatorProtocol> request) {
    return coordinator.current().map(known ->
        AskPattern.<CoordinatorProtocol, JobReply>ask(known.coordinator(), request::apply, LIMIT, time.system().scheduler())
            .exceptionally(_ -> new JobReply.OutcomeUnknown("the coordinator on %s does not respond".formatted(known.node()))))
        .orElseGet(() -> CompletableFuture.completedFuture(new JobReply.Unavailable("no coordinator for jobs at the moment")));
  }

  private static JobReply changesNothing(JobReply reply) {
    return reply instanceof JobReply.OutcomeUnknown(var detail) ? new JobReply.Unavailable(detail) : reply;
  }
}
