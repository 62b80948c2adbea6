package io.flotilla.http;

import io.flotilla.port.budget.Share;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Reads request bodies, with limits on their size, their total memory and the time. */
public final class Bodies {
  /** The largest bodies of operators are lists of nodes. */
  private static final long MAX_ADMIN_BYTES = 64 * 1024;
  /** A larger body is used on another thread. Otherwise all connections of this one would wait while it is parsed. */
  private static final int SMALL_BYTES = 64 * 1024;

  private final HttpSettings settings;
  private final Executor forLarge;

  public Bodies(HttpSettings settings, Executor forLarge) {
    this.settings = settings;
    this.forLarge = forLarge;
  }

  /**
   * Reads the body and passes it to {@code use}. Its bytes count against the budget from their arrival until the result is known.
   *
   * @param what names the body in error messages
   */
  public <T> CompletionStage<T> read(Request request, String what, long maxBytes, Function<byte[], CompletionStage<T>> use) {
    return read(request, new BodyLimit(what, maxBytes, ""), use);
  }

  /** The same with a limit that a setting decides. */
  public <T> CompletionStage<T> read(Request request, BodyLimit limit, Function<byte[], CompletionStage<T>> use) {
    long declaredBytes = request.body().declaredBytes().orElse(0);
    if (declaredBytes > limit.maxBytes()) {
      throw limit.refused("%d bytes, but at most %d are allowed".formatted(declaredBytes, limit.maxBytes()));
    }
    Share share = request.memory().newShareOfBody();
    BodyCollector collector = new BodyCollector(limit, declaredBytes, share);
    return request.body().read(collector::append)
        .exceptionally(failure -> {
          throw refusalOf(limit, failure);
        })
        .thenCompose(_ -> pass(collector.finish(), use))
        .whenComplete((_, _) -> share.close());
  }

  private <T> CompletionStage<T> pass(byte[] body, Function<byte[], CompletionStage<T>> use) {
    return body.length <= SMALL_BYTES ? use.apply(body) : CompletableFuture.completedFuture(body).thenComposeAsync(use, forLarge);
  }

  private RefusedException refusalOf(BodyLimit limit, Throwable failure) {
    return switch (failure) {
      case RefusedException refused -> refused;
      case TimeoutException _ -> Problem.of(Problem.Kind.REQUEST_TIMEOUT, "%s: must arrive completely within %d ms"
          .formatted(limit.what(), settings.bodyTimeout().toMillis())).dueToLimit("flotilla.http.body-timeout").refused();
      case RequestBody.ChunkTooLargeException _ ->
          limit.refused("a chunk is larger than the %d bytes that are allowed".formatted(limit.maxBytes()));
      default -> Problem.badRequest("%s: could not be received completely (%s)".formatted(limit.what(), failure.getMessage())).refused();
    };
  }

  /** Reads a small JSON object, which may have these fields. */
  public CompletionStage<Response> readObject(Call call, List<String> names, Function<JsonFields, CompletionStage<Response>> use) {
    call.query();
    return readFields(call, names, use);
  }

  /** The same for a request that may have query parameters. */
  public <T> CompletionStage<T> readFields(Call call, List<String> names, Function<JsonFields, CompletionStage<T>> use) {
    call.checkJson();
    return read(call.request(), "body", MAX_ADMIN_BYTES, body -> {
      JsonFields fields = JsonFields.of("", Json.parse(body));
      fields.checkNames(names);
      return use.apply(fields);
    });
  }

  /** Reads an object with a single string that may be missing. Then the whole body may be missing too. */
  public CompletionStage<Response> readOptional(Call call, String name, Function<Optional<String>, CompletionStage<Response>> use) {
    call.query();
    return call.request().body().declaredBytes().equals(OptionalLong.of(0)) ? use.apply(Optional.empty())
        : readObject(call, List.of(name), body -> use.apply(body.optionalString(name)));
  }
}
