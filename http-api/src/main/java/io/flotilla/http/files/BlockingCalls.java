package io.flotilla.http.files;

import io.flotilla.files.namespace.StoreException;
import io.flotilla.files.node.NamespaceClient;
import io.flotilla.http.Answers;
import io.flotilla.http.Problem;
import io.flotilla.http.ReadAnswers;
import io.flotilla.http.RefusedException;
import io.flotilla.http.Response;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs a limited number of calls of one part of the file store, each on a virtual thread. Thread-safe. */
final class BlockingCalls<T> {
  static final int MAX_CALLS = 16;

  /** Below the console's limit. Otherwise it would report a silent node while only the namespace has no leader. */
  private static final Duration USUAL_LIMIT = Duration.ofSeconds(10);
  private static final Duration CHANGE_LIMIT = Duration.ofSeconds(45);
  private static final Executor THREADS = call -> Thread.ofVirtual().name("files-route").start(call);

  private final Optional<T> part;
  private final Consumer<T> awaitStart;
  private final Semaphore permits = new Semaphore(MAX_CALLS);

  BlockingCalls(Optional<T> part) {
    this(part, _ -> { });
  }

  /** {@code awaitStart} runs before each call, and within its time limit. */
  BlockingCalls(Optional<T> part, Consumer<T> awaitStart) {
    this.part = part;
    this.awaitStart = awaitStart;
  }

  /** Answers with the call's result as JSON. */
  CompletionStage<Response> answer(ReadAnswers reads, Function<T, Object> call) {
    return answer(reads, USUAL_LIMIT, call);
  }

  /** A call that is late gets 503, but counts until it ends. */
  CompletionStage<Response> answer(ReadAnswers reads, Duration limit, Function<T, Object> call) {
    return respond(reads, limit, call.andThen(Answers::json));
  }

  /** The same for any response. */
  CompletionStage<Response> respond(ReadAnswers reads, Duration limit, Function<T, Response> call) {
    return start(limit, BlockingCalls::repeatable, call).exceptionally(BlockingCalls::answerTo)
        .thenApply(reads::counted);
  }

  /** For a call whose result is not yet the response. It fails with a {@link RefusedException}. */
  <R> CompletionStage<R> read(Function<T, R> call) {
    return start(USUAL_LIMIT, BlockingCalls::repeatable, call);
  }

  /** For a call that must not simply be repeated. If it is late, its outcome is unknown. */
  CompletionStage<Response> change(Function<T, Object> call) {
    return start(CHANGE_LIMIT, Problem::outcomeUnknown, call).thenApply(Answers::json)
        .exceptionally(BlockingCalls::answerTo);
  }

  private static Response answerTo(Throwable failure) {
    if (failure.getCause() instanceof RefusedException refused) {
      return Answers.problem(refused.problem());
    }
    throw new CompletionException(failure.getCause());
  }

  private static Problem repeatable(String detail) {
    return Problem.unavailable(detail, 1);
  }

  private static String lateAfter(Duration limit) {
    return "the file store has not responded within %d s; see whether the group %s has a leader"
        .formatted(limit.toSeconds(), NamespaceClient.GROUP);
  }

  /** {@code unknown} describes a call that has not ended in time, or may have had an effect. */
  private <R> CompletionStage<R> start(Duration limit, Function<String, Problem> unknown, Function<T, R> call) {
    T target = part.orElseThrow(() -> Problem.of(Problem.Kind.NOT_FOUND, "the file store is off on this node; set "
        + "flotilla.files.enabled = on, or start a local cluster with 'flotilla up --files'. A witness never has it").refused());
    if (!permits.tryAcquire()) {
      throw Problem.overloaded("%d such requests are in progress".formatted(MAX_CALLS), "").refused();
    }
    return CompletableFuture.supplyAsync(() -> Optional.of(run(call, target, unknown)), THREADS).copy()
        .completeOnTimeout(Optional.empty(), limit.toMillis(), TimeUnit.MILLISECONDS)
        .thenApply(result -> result.orElseThrow(() -> unknown.apply(lateAfter(limit)).refused()));
  }

  private <R> R run(Function<T, R> call, T target, Function<String, Problem> unknown) {
    try {
      awaitStart.accept(target);
      return call.apply(target);
    } catch (StoreException refused) {
      throw problemOf(refused, unknown).refused();
    } catch (CancellationException _) {
      throw Problem.unavailable("the node is stopping", 1).refused();
    } finally {
      permits.release();
    }
  }

  private static Problem problemOf(StoreException refused, Function<String, Problem> unknown) {
    String detail = refused.getMessage();
    return switch (refused.refusal()) {
      case NO_SUCH_BUCKET, NO_SUCH_KEY, NO_SUCH_PIN, NO_SUCH_UPLOAD, NO_SUCH_VERSION -> Problem.of(Problem.Kind.NOT_FOUND, detail);
      case CONDITION_FAILED -> Problem.of(Problem.Kind.PRECONDITION_FAILED, detail);
      case INVALID_PART, PART_TOO_SMALL -> Problem.badRequest(detail);
      case LOCKED, SOURCE_CHANGED, BUCKET_STATE -> Problem.of(Problem.Kind.CONFLICT, detail);
      case QUOTA_EXCEEDED -> Problem.of(Problem.Kind.QUOTA_EXCEEDED, detail);
      case FULL, TOO_LARGE, KEY_TOO_LONG -> Problem.unavailable(detail, 1).dueToLimit("");
      case OUTCOME_UNKNOWN -> unknown.apply(detail);
      default -> refused.isOverload() ? Problem.unavailable(detail, 1).dueToLimit("") : Problem.unavailable(detail, 1);
    };
  }
}
