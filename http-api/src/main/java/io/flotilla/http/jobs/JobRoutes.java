package io.flotilla.http.jobs;

import io.flotilla.http.Bodies;
import io.flotilla.http.Call;
import io.flotilla.http.Problem;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import io.flotilla.http.WriteHeaders;
import io.flotilla.mapreduce.job.JobClient;
import io.flotilla.mapreduce.job.JobSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntSupplier;

/** {@code /v1/mapreduce/jobs}: submits, lists, shows and cancels jobs. */
public final class JobRoutes {
  /** Enough for about ten thousand file names. */
  private static final long MAX_BODY_BYTES = 1024 * 1024;

  private final JobClient jobs;
  private final List<Path> folders;
  private final Bodies bodies;
  private final IntSupplier level;

  /** {@code level} is that of this node's data folder. */
  public JobRoutes(JobClient jobs, List<Path> folders, Bodies bodies, IntSupplier level) {
    this.level = level;
    this.folders = folders;
    this.jobs = jobs;
    this.bodies = bodies;
  }

  public List<Route> routes() {
    return List.of(
        Route.get("/v1/mapreduce/jobs", RequiredPermission.JOBS, this::list),
        Route.post("/v1/mapreduce/jobs", RequiredPermission.JOBS, this::submit).asWaiting(),
        Route.get("/v1/mapreduce/jobs/{job}", RequiredPermission.JOBS, this::status),
        Route.delete("/v1/mapreduce/jobs/{job}", RequiredPermission.JOBS, this::cancel).asWaiting());
  }

  private CompletionStage<Response> submit(Call call) {
    call.query();
    call.checkJson();
    String requestId = requestId(WriteHeaders.of(call));
    return bodies.read(call.request(), "body", MAX_BODY_BYTES, body -> {
      JobSpec spec = JobParser.parse(body);
      JobAccess.checkJob(call.caller(), spec, folders);
      spec.options().obstacleAt(level.getAsInt()).ifPresent(obstacle -> {
        throw Problem.needsUpgrade(obstacle).refused();
      });
      return jobs.submit(spec, requestId).thenApply(JobAnswers::of);
    });
  }

  private CompletionStage<Response> list(Call call) {
    call.query();
    return jobs.list().thenApply(reply -> JobAnswers.of(reply instanceof JobClient.JobReply.Listed(var all)
        ? new JobClient.JobReply.Listed(all.stream().filter(job -> JobAccess.maySee(call.caller(), job.spec())).toList()) : reply));
  }

  private CompletionStage<Response> status(Call call) {
    call.query();
    return find(call).thenApply(JobAnswers::of);
  }

  private CompletionStage<Response> cancel(Call call) {
    call.query();
    return (call.caller().permissions().admin() ? jobs.cancel(jobId(call))
        : find(call).thenCompose(found -> cancelIfPermitted(call, found))).thenApply(JobAnswers::of);
  }

  /** Cancelling deletes the output, so the caller must be allowed to write there. */
  private CompletionStage<JobClient.JobReply> cancelIfPermitted(Call call, JobClient.JobReply found) {
    if (!(found instanceof JobClient.JobReply.Found(var job))) {
      return CompletableFuture.completedFuture(found);
    }
    JobAccess.checkJobData(call.caller(), "output", job.spec().output(), true, folders);
    return jobs.cancel(job.id());
  }

  private CompletionStage<JobClient.JobReply> find(Call call) {
    return jobs.status(jobId(call)).thenApply(reply -> {
      if (reply instanceof JobClient.JobReply.Found(var job)) {
        JobAccess.checkVisible(call.caller(), job.spec());
      }
      return reply;
    });
  }

  /** Identifies the submission, so that a retry with the same session and sequence does not start the job twice. Without them each request is new. */
  private static String requestId(WriteHeaders headers) {
    return headers.stamp().map(stamp -> stamp.sessionId() + "/" + stamp.sequence()).orElseGet(() -> UUID.randomUUID().toString());
  }

  private static String jobId(Call call) {
    String jobId = call.text("job");
    if (jobId.isBlank()) {
      throw Problem.badRequest("job: blank, must be the id of a job").refused();
    }
    return jobId;
  }
}
