package io.flotilla.http.backup;

import io.flotilla.cluster.node.PartRefusal;
import io.flotilla.http.Answers;
import io.flotilla.http.Problem;
import io.flotilla.http.Response;
import io.flotilla.kv.backup.Answer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Maps the results of backups and restores to status codes. */
final class BackupAnswers {
  private BackupAnswers() {}

  static <T> CompletionStage<Response> of(CompletionStage<Answer<T>> step, Function<T, Response> done) {
    return step.thenApply(answer -> switch (answer) {
      case Answer.Done<T>(var value) -> done.apply(value);
      case Answer.Conflict<T>(var detail) -> Answers.problem(Problem.of(Problem.Kind.CONFLICT, detail));
      case Answer.Unavailable<T>(var detail, var mayHaveChanged) ->
          Answers.problem(mayHaveChanged ? Problem.outcomeUnknown(detail) : Problem.unavailable(detail, 1));
    });
  }

  static CompletionStage<Response> ofPart(CompletionStage<Response> step) {
    return step.exceptionallyCompose(failure -> PartRefusal.in(failure)
        .map(refusal -> refusal.isTemporary() ? Problem.unavailable(refusal.getMessage(), 1)
            : Problem.of(Problem.Kind.CONFLICT, refusal.getMessage()))
        .map(Answers::problem).map(CompletableFuture::completedFuture)
        .orElseGet(() -> CompletableFuture.failedFuture(failure)));
  }

  static <T> CompletionStage<Response> json(CompletionStage<Answer<T>> step, Function<T, Object> document) {
    return of(step, value -> Answers.json(document.apply(value)));
  }
}
