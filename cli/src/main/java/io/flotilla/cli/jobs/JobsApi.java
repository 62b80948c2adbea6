package io.flotilla.cli.jobs;

import io.flotilla.cli.common.Copies;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Answer;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.work.Pause;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Submits and watches jobs over HTTP. It retries, because nodes may fail while a job runs, and there may be no coordinator for a while. */
final class JobsApi {
  private static final String PATH = "/v1/mapreduce/jobs";
  private static final Duration PAUSE = Duration.ofMillis(250);
  private static final int BAD_GATEWAY = 502;
  private static final int OUTCOME_UNKNOWN = 504;

  private final Endpoints endpoints;

  JobsApi(Endpoints endpoints) {
    this.endpoints = endpoints;
  }

  /** Submits a job. The job runs once, even if the request has to be sent several times. */
  JobView submit(ObjectNode job, Duration patience) throws IOException, InterruptedException {
    return JobView.of(ask(Request.json("POST", PATH, job).withSession(), patience));
  }

  JobView status(String id, Duration patience) throws IOException, InterruptedException {
    return JobView.of(ask(Request.get(path(id)), patience));
  }

  /** Cancels a job, and waits up to {@code patience} until its attempts have stopped and its output is deleted. */
  JobView cancel(String id, Duration patience) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + patience.toNanos();
    JobView job = JobView.of(ask(new Request("DELETE", path(id), Map.of(), new byte[0]), patience));
    while (!job.hasEnded() && System.nanoTime() - deadline < 0) {
      Pause.of(PAUSE);
      job = status(id, patience);
    }
    return job;
  }

  JsonNode list(Duration patience) throws IOException, InterruptedException {
    return ask(Request.get(PATH), patience);
  }

  private static String path(String id) {
    return PATH + '/' + Endpoints.encode(id);
  }

  /** Retries while the response is 502, 503 or 504, or missing. All requests of this class are safe to repeat. */
  private JsonNode ask(Request request, Duration patience) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + patience.toNanos();
    Copies copies = new Copies(endpoints, request);
    while (true) {
      try {
        Answer answer = copies.sendNext();
        boolean again = answer.status() >= BAD_GATEWAY && answer.status() <= OUTCOME_UNKNOWN;
        if (!again || System.nanoTime() - deadline > 0) {
          return Endpoints.ok(answer);
        }
      } catch (IOException e) {
        if (System.nanoTime() - deadline > 0) {
          throw e;
        }
      }
      Pause.of(PAUSE);
    }
  }
}
