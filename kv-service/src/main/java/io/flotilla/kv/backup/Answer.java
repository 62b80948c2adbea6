package io.flotilla.kv.backup;

import io.flotilla.cluster.node.PartRefusal;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The result of a step of a backup or a restore. */
public sealed interface Answer<T> {
  record Done<T>(T value) implements Answer<T> {}

  /** It conflicts with the state of the cluster. An operator must change something first. */
  record Conflict<T>(String detail) implements Answer<T> {}

  /** The same request may succeed later. {@code mayHaveChanged} says whether this one may have had a lasting effect. */
  record Unavailable<T>(String detail, boolean mayHaveChanged) implements Answer<T> {
    Unavailable(String detail) {
      this(detail, false);
    }
  }

  default CompletionStage<Answer<T>> now() {
    return CompletableFuture.completedFuture(this);
  }

  /** The value, or else a {@link PartRefusal}. */
  default T orThrow() {
    return switch (this) {
      case Done<T>(var value) -> value;
      case Conflict<T>(var detail) -> throw PartRefusal.lasting(detail);
      case Unavailable<T>(var detail, _) -> throw PartRefusal.temporary(detail);
    };
  }

  /** Continues with the next step if this one is done. */
  default <U> CompletionStage<Answer<U>> then(Function<T, CompletionStage<Answer<U>>> next) {
    return switch (this) {
      case Done<T>(var value) -> next.apply(value);
      case Conflict<T>(var detail) -> new Conflict<U>(detail).now();
      case Unavailable<T>(var detail, var mayHaveChanged) -> new Unavailable<U>(detail, mayHaveChanged).now();
    };
  }

  /** Continues with the next step once this one has ended and is done. */
  static <T, U> CompletionStage<Answer<U>> after(CompletionStage<Answer<T>> step,
      Function<T, CompletionStage<Answer<U>>> next) {
    return step.thenCompose(answer -> answer.then(next));
  }

  /** The same for a next step that changes groups. If it fails, some of them may have changed. */
  static <T, U> CompletionStage<Answer<U>> changeAfter(CompletionStage<Answer<T>> step,
      Function<T, CompletionStage<Answer<U>>> change) {
    return after(step, value -> change.apply(value)
        .thenApply(answer -> answer instanceof Unavailable<U> failed ? new Unavailable<>(failed.detail(), true) : answer));
  }
}
