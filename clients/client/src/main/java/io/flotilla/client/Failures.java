package io.flotilla.client;

import io.flotilla.client.NotAppliedException.Reason;
import io.flotilla.client.internal.Answer;
import io.flotilla.client.internal.Failure;
import io.flotilla.client.internal.MalformedAnswerException;
import java.util.concurrent.CompletionException;

/** Makes the exceptions of the API, and tells them apart. */
final class Failures {
  private Failures() {}

  static FlotillaException exceptionFor(Failure failure) {
    Throwable cause = failure.cause().orElse(null);
    return switch (failure.kind()) {
      case OUTCOME_UNKNOWN -> new OutcomeUnknownException(failure.message(), cause);
      case UNAVAILABLE -> new NotAppliedException(Reason.UNAVAILABLE, failure.message(), cause);
      case UNTRUSTED -> new NotAppliedException(Reason.UNTRUSTED, failure.message(), cause);
      case CLOSED -> new NotAppliedException(Reason.CLOSED, failure.message());
      case REFUSED -> refusal(failure.message(), failure.refusal().orElseThrow());
    };
  }

  private static NotAppliedException refusal(String message, Answer answer) {
    try {
      return answer.status() == 412 ? new ConditionFailedException(message, answer.body())
          : new NotAppliedException(reasonOf(answer), message)
              .aboutShardBorder(answer.body().has("border"));
    } catch (MalformedAnswerException e) {
      return new NotAppliedException(Reason.UNAVAILABLE, message, e);
    }
  }

  private static Reason reasonOf(Answer answer) {
    if (answer.lacksTable()) {
      return Reason.NO_TABLE;
    }
    return switch (answer.status()) {
      case 401, 429 -> Reason.UNAUTHORIZED; // 429 replaces 401 after many wrong tokens.
      case 403 -> answer.exceedsQuota() ? Reason.QUOTA_EXCEEDED : Reason.FORBIDDEN;
      case 404 -> answer.lacksRoute() ? Reason.INVALID : Reason.LEASE_LOST; // An absent key is a result, and not a failure.
      case 409 -> Reason.CONFLICT;
      case 410 -> Reason.HISTORY_LOST;
      case 500 -> Reason.UNAVAILABLE;
      default -> Reason.INVALID;
    };
  }

  static Throwable unwrap(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
  }

  static boolean is(Throwable failure, Reason reason) {
    return unwrap(failure) instanceof NotAppliedException refused && refused.reason() == reason;
  }

  /** Whether the time limit has passed, so that the same request may succeed later. */
  static boolean isPassing(Throwable failure) {
    return is(failure, Reason.UNAVAILABLE) || unwrap(failure) instanceof OutcomeUnknownException;
  }
}
