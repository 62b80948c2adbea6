package io.flotilla.http.backup;

import io.flotilla.http.Answers;
import io.flotilla.http.Problem;
import io.flotilla.kv.backup.Answer;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Maps the results of backups and restores to status codes. */
final class BackupAnswers {
  private BackupAnswers() {}

  /** For a step that has no lasting effect if it fails. */
  static <T> CompletionStage<HttpResponse> of(CompletionStage<Answer<T>> step, Function<T, HttpResponse> done) {
    return of(step, done, detail -> Problem.unavailable(detail, 1));
  }

  /** A step of a restore that has no reply may still have changed some groups. */
  static <T> CompletionStage<HttpResponse> ofChange(CompletionStage<Answer<T>> step, Function<T, Object> json) {
    return of(step, value -> Answers.json(json.apply(value)), Problem::outcomeUnknown);
  }

  private static <T> CompletionStage<HttpResponse> of(CompletionStage<Answer<T>> step, Function<T, HttpResponse> done,
      Function<String, Problem> unavailable) {
    return step.thenApply(answer -> switch (answer) {
      case Answer.Done<T>(var value) -> done.apply(value);
      case Answer.Conflict<T>(var detail) -> Answers.problem(Problem.of(Problem.Kind.CONFLICT, detail));
      case Answer.Unavailable<T>(var detail) -> Answers.problem(unavailable.apply(detail));
    });
  }
}
