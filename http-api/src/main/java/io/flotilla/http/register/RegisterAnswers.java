package io.flotilla.http.register;

import static io.flotilla.http.Answers.json;
import static io.flotilla.http.Answers.problem;

import io.flotilla.cluster.register.RegisterReply;
import io.flotilla.cluster.register.RegisterRequest;
import io.flotilla.http.Answers;
import io.flotilla.http.Problem;
import io.flotilla.http.Problem.Kind;
import io.flotilla.http.Response;
import java.util.Map;

/** Maps the replies of registers to status codes and JSON. */
final class RegisterAnswers {
  private static final long RETRY_AFTER_SECONDS = 1;

  private RegisterAnswers() {}

  static Response of(RegisterReply reply) {
    return switch (reply) {
      case RegisterReply.Found found -> found(found);
      case RegisterReply.Written written -> json(written);
      case RegisterReply.Deleted(var existed) -> json(Map.of("deleted", existed));
      case RegisterReply.Listed listed -> json(listed);
      case RegisterReply.NotFound _ -> problem(Problem.of(Kind.NOT_FOUND, "the register does not exist"));
      case RegisterReply.VersionMismatch(var version) -> problem(mismatch(version));
      case RegisterReply.Invalid(var message) -> problem(Problem.badRequest(message));
      case RegisterReply.TooLarge(var bytes) -> problem(Problem.of(Kind.TOO_LARGE,
          "value: %d bytes, but at most %d are allowed".formatted(bytes, RegisterRequest.MAX_VALUE_BYTES)));
      case RegisterReply.NotApplied(var reason) -> problem(notApplied(reason));
      case RegisterReply.OutcomeUnknown _ -> problem(Problem.outcomeUnknown(
          "the write may have been applied, or may still be; read the register, or retry the write if it has a version"));
    };
  }

  private static Response found(RegisterReply.Found found) {
    return Answers.value(found.value()).withHeader("Flotilla-Version", Long.toString(found.version()));
  }

  private static Problem notApplied(RegisterReply.Reason reason) {
    Problem problem = Problem.unavailable(reason.message(), RETRY_AFTER_SECONDS);
    return switch (reason) {
      case OVERLOADED, TOO_MANY_NAMES, TOO_MANY_TOMBSTONES -> problem.dueToLimit("");
      case DISKS_FULL -> problem.dueToLimit("flotilla.persistence.disk-reserve");
      case NO_QUORUM, CONTENDED -> problem;
    };
  }

  private static Problem mismatch(long version) {
    String state = version == 0 ? "does not exist" : "has version " + version;
    return Problem.of(Kind.PRECONDITION_FAILED, "the condition does not hold: the register " + state)
        .with(Map.of("version", version));
  }
}
