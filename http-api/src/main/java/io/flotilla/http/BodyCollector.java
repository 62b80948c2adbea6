package io.flotilla.http;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.util.ByteString;

/**
 * Collects one streamed body. If the body is too large, or the memory budget is exhausted, it waits for a turn and drops the rest. It does not
 * cancel the stream, because the library would then cut the connection without a response. Only the stream's thread accesses the fields.
 */
final class BodyCollector {
  /** Bytes of a refused request's body that are read before the response is sent. */
  static final long MAX_DISCARDED_BYTES = 8 << 20;
  /** If a refused request's body pauses this long, the response is sent. */
  private static final Duration DISCARD_PAUSE = Duration.ofSeconds(1);
  private static final int FIRST_CAPACITY_BYTES = 4096;
  private static final CompletionStage<?> GO_ON = CompletableFuture.completedFuture(true);

  private final String what;
  private final long maxBytes;
  private final ByteBudget.Share share;
  private final HttpSettings settings;
  private final CompletableFuture<byte[]> body = new CompletableFuture<>();
  private ByteBuffer collected;
  private long receivedBytes;
  private boolean hasWaited;
  /** The reason why the rest is dropped; {@code null} while collecting. */
  private RefusedException refusal;

  /**
   * Creates a collector for one body.
   *
   * @param what names the body in error messages
   * @param declaredBytes its length, if known. Then {@code share} already covers it. Otherwise the share grows with the body
   */
  BodyCollector(String what, OptionalLong declaredBytes, long maxBytes, ByteBudget.Share share, HttpSettings settings) {
    this.what = what;
    this.maxBytes = maxBytes;
    this.share = share;
    this.settings = settings;
    this.collected = ByteBuffer.allocate((int) declaredBytes.orElse(0));
  }

  /**
   * Completes with the whole body, or fails with a {@link RefusedException} if it is too large, too slow or incomplete.
   *
   * @param turnToDiscard completes when the rest of a refused body may be read
   */
  CompletionStage<byte[]> collect(HttpEntity entity, Materializer materializer, Supplier<CompletionStage<?>> turnToDiscard) {
    entity.getDataBytes()
        .keepAlive(DISCARD_PAUSE, ByteString::emptyByteString)
        .runFoldAsync(true, (_, bytes) -> onBytes(bytes, turnToDiscard).thenApply(_ -> true), materializer)
        .whenComplete((_, failure) -> onEnd(failure));
    return body.orTimeout(settings.bodyTimeout().toMillis(), TimeUnit.MILLISECONDS).exceptionallyCompose(this::refused);
  }

  /** The next bytes are read once the result has completed. */
  private CompletionStage<?> onBytes(ByteString bytes, Supplier<CompletionStage<?>> turnToDiscard) {
    receivedBytes += bytes.size();
    boolean wasCollecting = refusal == null;
    if (wasCollecting) {
      append(bytes);
    }
    // After a long wait for the turn, the stream reports a pause that the client has not made.
    boolean pause = bytes.isEmpty() && !hasWaited;
    hasWaited &= !bytes.isEmpty();
    if (refusal != null && (pause || receivedBytes > MAX_DISCARDED_BYTES)) {
      body.completeExceptionally(refusal);
    }
    if (!wasCollecting || refusal == null || body.isDone()) {
      return GO_ON;
    }
    CompletableFuture<?> turn = turnToDiscard.get().toCompletableFuture();
    hasWaited = !turn.isDone();
    return turn;
  }

  private void append(ByteString bytes) {
    try {
      if (receivedBytes > maxBytes) {
        throw Problem.of(Problem.Kind.TOO_LARGE, "%s: already %d bytes, but at most %d are allowed"
            .formatted(what, receivedBytes, maxBytes)).refused();
      }
      if (collected.remaining() < bytes.size()) {
        grow();
      }
      bytes.copyToBuffer(collected);
    } catch (RefusedException e) {
      refusal = e;
      collected = null;
    }
  }

  private void grow() {
    long doubled = Math.max(FIRST_CAPACITY_BYTES, 2L * collected.capacity());
    int capacity = (int) Math.min(maxBytes, Math.max(receivedBytes, doubled));
    share.grow(capacity - collected.capacity());
    collected = ByteBuffer.allocate(capacity).put(collected.flip());
  }

  private void onEnd(Throwable failure) {
    if (failure != null) {
      body.completeExceptionally(failure);
    } else if (refusal != null) {
      body.completeExceptionally(refusal);
    } else {
      body.complete(collected.hasRemaining() ? Arrays.copyOf(collected.array(), collected.position()) : collected.array());
    }
  }

  private CompletionStage<byte[]> refused(Throwable failure) {
    return CompletableFuture.failedFuture(switch (failure) {
      case RefusedException refused -> refused;
      case TimeoutException _ -> Problem.of(Problem.Kind.REQUEST_TIMEOUT, "%s: must arrive completely within %d ms"
          .formatted(what, settings.bodyTimeout().toMillis())).refused();
      case Throwable _ when String.valueOf(failure.getMessage()).startsWith("HTTP chunk of ") -> Problem.of(Problem.Kind.TOO_LARGE,
          "%s: a chunk is larger than the %d bytes that are allowed".formatted(what, maxBytes)).refused();
      default -> Problem.badRequest("%s: could not be received completely (%s)".formatted(what, failure.getMessage())).refused();
    });
  }
}
