package io.flotilla.http.files;

import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.namespace.StoreException;
import io.flotilla.files.node.NamespaceClient;
import io.flotilla.http.Answers;
import io.flotilla.http.Problem;
import io.flotilla.http.ReadAnswers;
import io.flotilla.http.Response;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Runs a limited number of calls of one part of the file store, each on a virtual thread. Thread-safe. */
final class BlockingCalls<T> {
  static final int MAX_CALLS = 16;

  /** Below the console's limit. Otherwise it would report a silent node while only the namespace has no leader. */
  private static final Duration USUAL_LIMIT = Duration.ofSeconds(10);
  private static final Executor THREADS = call -> Thread.ofVirtual().name("files-route").start(call);

  private final Optional<T> part;
  private final ReadAnswers reads;
  private final Semaphore permits = new Semaphore(MAX_CALLS);

  BlockingCalls(Optional<T> part, ReadAnswers reads) {
    this.part = part;
    this.reads = reads;
  }

  /** Answers with the call's result as JSON. */
  CompletionStage<Response> answer(Function<T, Object> call) {
    return answer(USUAL_LIMIT, call);
  }

  /** A call that is late gets 503, but counts until it ends. */
  CompletionStage<Response> answer(Duration limit, Function<T, Object> call) {
    return respond(limit, call.andThen(Answers::json));
  }

  /** The same for any response. */
  CompletionStage<Response> respond(Duration limit, Function<T, Response> call) {
    T target = part.orElseThrow(() -> Problem.of(Problem.Kind.NOT_FOUND, "the file store is off on this node; set "
        + "flotilla.files.enabled = on, or start a local cluster with 'flotilla up --files'. A witness never has it").refused());
    if (!permits.tryAcquire()) {
      throw Problem.unavailable("overloaded: %d such requests are in progress".formatted(MAX_CALLS), 1).refused();
    }
    Problem late = Problem.unavailable("the file store has not answered within %d s; see whether the group %s has a leader"
        .formatted(limit.toSeconds(), NamespaceClient.GROUP), 1);
    return CompletableFuture.supplyAsync(() -> run(call, target), THREADS).copy()
        .completeOnTimeout(Answers.problem(late), limit.toMillis(), TimeUnit.MILLISECONDS).thenApply(reads::counted);
  }

  private Response run(Function<T, Response> call, T target) {
    try {
      return call.apply(target);
    } catch (StoreException refused) {
      return Answers.problem(problemOf(refused));
    } catch (CancellationException _) {
      return Answers.problem(Problem.unavailable("the node is stopping", 1));
    } finally {
      permits.release();
    }
  }

  private static Problem problemOf(StoreException refused) {
    boolean isMissing = Set.of(Refusal.NO_SUCH_BUCKET, Refusal.NO_SUCH_KEY, Refusal.NO_SUCH_PIN)
        .contains(refused.refusal());
    return isMissing ? Problem.of(Problem.Kind.NOT_FOUND, refused.getMessage()) : Problem.unavailable(refused.getMessage(), 1);
  }
}
