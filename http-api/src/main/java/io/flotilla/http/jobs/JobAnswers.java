package io.flotilla.http.jobs;

import static io.flotilla.http.Answers.json;
import static io.flotilla.http.Answers.problem;

import io.flotilla.http.Problem;
import io.flotilla.http.Problem.Kind;
import io.flotilla.http.Response;
import io.flotilla.mapreduce.job.JobClient.JobReply;
import io.flotilla.text.PercentEncoding;
import java.util.List;

/** Maps the replies about jobs to status codes and JSON. */
final class JobAnswers {
  private record Jobs(List<JobJson> jobs) {}

  private JobAnswers() {}

  /** The response to an operation on MapReduce jobs. */
  static Response of(JobReply reply) {
    return switch (reply) {
      case JobReply.Submitted(var job) -> json(JobJson.of(job)).withStatus(202)
          .withHeader("Location", "/v1/mapreduce/jobs/" + PercentEncoding.encode(job.id()));
      case JobReply.Found(var job) -> json(JobJson.of(job));
      case JobReply.Listed(var jobs) -> json(new Jobs(jobs.stream().map(JobJson::of).toList()));
      case JobReply.NotFound(var detail) -> problem(Problem.of(Kind.NOT_FOUND, detail));
      case JobReply.Conflict(var detail) -> problem(Problem.of(Kind.CONFLICT, detail));
      case JobReply.Invalid(var detail) -> problem(Problem.badRequest(detail));
      case JobReply.QueueFull(var detail) -> problem(Problem.of(Kind.CONFLICT, detail).dueToLimit(""));
      case JobReply.Unavailable(var detail) -> problem(Problem.unavailable(detail, 1));
      case JobReply.OutcomeUnknown(var detail) -> problem(Problem.outcomeUnknown(detail));
    };
  }
}
