package io.flotilla.http;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.AttributeKey;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.stream.Materializer;

/** Reads request bodies, with limits on their size, their total memory and the time. */
public final class Bodies {
  /** Closes the connection of a request whose body is streamed, without reading any more. */
  public static final AttributeKey<Runnable> CUT = AttributeKey.create("cut", Runnable.class);

  /** The largest bodies of operators are lists of nodes. */
  private static final long MAX_ADMIN_BYTES = 64 * 1024;

  private final HttpSettings settings;
  private final ByteBudget budget;
  private final Materializer materializer;
  private final DiscardPace pace = new DiscardPace();

  public Bodies(HttpSettings settings, ByteBudget budget, Materializer materializer) {
    this.settings = settings;
    this.budget = budget;
    this.materializer = materializer;
  }

  /**
   * Reads the body and passes it to {@code use}. Its bytes count against the budget until the result is known.
   *
   * @param what names the body in error messages
   */
  public <T> CompletionStage<T> read(HttpRequest request, String what, long maxBytes, Function<byte[], CompletionStage<T>> use) {
    HttpEntity entity = request.entity();
    OptionalLong declaredBytes = entity.getContentLengthOption();
    declaredBytes.ifPresent(bytes -> checkSize(what, bytes, maxBytes));
    ByteBudget.Share share = budget.take(declaredBytes.orElse(0));
    try {
      CompletionStage<T> answer = entity instanceof HttpEntity.Strict strict
          // Copied, because the library's bytes are a slice of the socket's read buffer and would keep the whole buffer in memory.
          ? use.apply(strict.getData().toArray())
          : new BodyCollector(what, declaredBytes, maxBytes, share, settings)
              .collect(entity, materializer, () -> awaitTurnOrCut(request)).thenCompose(use);
      return answer.whenComplete((_, _) -> share.giveBack());
    } catch (RuntimeException e) {
      share.giveBack();
      throw e;
    }
  }

  /** Reads a small JSON object, which may have these fields. */
  public CompletionStage<HttpResponse> readObject(Call call, List<String> names, Function<JsonFields, CompletionStage<HttpResponse>> use) {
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
  public CompletionStage<HttpResponse> readOptional(Call call, String name, Function<Optional<String>, CompletionStage<HttpResponse>> use) {
    call.query();
    return call.request().entity().isKnownEmpty() ? use.apply(Optional.empty())
        : readObject(call, List.of(name), body -> use.apply(body.optionalString(name)));
  }

  /**
   * Reads and drops the body of a request, up to a limit, before the request is refused. Most clients read the response only after sending
   * their whole body. An earlier response would close the connection, and the client could lose the response (RFC 9112 §9.6).
   */
  public CompletionStage<Void> discard(HttpRequest request) {
    HttpEntity entity = request.entity();
    OptionalLong declared = entity.getContentLengthOption();
    boolean tooMuch = declared.isPresent() && declared.getAsLong() > BodyCollector.MAX_DISCARDED_BYTES;
    // Reading the body would send 100 Continue, and the client would send a body that is not needed.
    if (entity.isStrict() || tooMuch || request.getHeader("Expect").isPresent()) {
      return CompletableFuture.completedFuture(null);
    }
    return awaitTurnOrCut(request).thenCompose(hasTurn -> hasTurn ? drop(entity) : CompletableFuture.completedFuture(null));
  }

  private CompletionStage<Void> drop(HttpEntity entity) {
    // A body of any size exceeds this limit. So the collector drops it as it drops the rest of a body that is too large.
    return new BodyCollector("body", OptionalLong.empty(), -1, budget.take(0), settings)
        .collect(entity, materializer, () -> CompletableFuture.completedFuture(true)).handle((_, _) -> null);
  }

  private CompletionStage<Boolean> awaitTurnOrCut(HttpRequest request) {
    return pace.awaitTurn(request.entity().getContentLengthOption().orElse(settings.maxValueBytes())).thenApply(hasTurn -> {
      if (!hasTurn) {
        request.getAttribute(CUT).ifPresent(Runnable::run);
      }
      return hasTurn;
    });
  }

  private static void checkSize(String what, long bytes, long maxBytes) {
    if (bytes > maxBytes) {
      throw Problem.of(Problem.Kind.TOO_LARGE, "%s: %d bytes, but at most %d are allowed".formatted(what, bytes, maxBytes)).refused();
    }
  }
}
