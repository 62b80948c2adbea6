package io.flotilla.kv.backup;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The result of a step of a backup or a restore. */
public sealed interface Answer<T> {
  record Done<T>(T value) implements Answer<T> {}

  /** It conflicts with the state of the cluster. An operator must change something first. */
  record Conflict<T>(String detail) implements Answer<T> {}

  /** The same request may succeed later. */
  record Unavailable<T>(String detail) implements Answer<T> {}

  default CompletionStage<Answer<T>> now() {
    return CompletableFuture.completedFuture(this);
  }

  /** Continues with the next step if this one is done. */
  default <U> CompletionStage<Answer<U>> then(Function<T, CompletionStage<Answer<U>>> next) {
    return switch (this) {
      case Done<T>(var value) -> next.apply(value);
      case Conflict<T>(var detail) -> new Conflict<U>(detail).now();
      case Unavailable<T>(var detail) -> new Unavailable<U>(detail).now();
    };
  }

  /** Continues with the next step once this one has ended and is done. */
  static <T, U> CompletionStage<Answer<U>> after(CompletionStage<Answer<T>> step, Function<T, CompletionStage<Answer<U>>> next) {
    return step.thenCompose(answer -> answer.then(next));
  }
}
