package io.flotilla.http.server;

import io.flotilla.http.HttpSettings;
import io.flotilla.http.Problem;
import io.flotilla.http.RefusedException;
import io.flotilla.http.RequestBody;
import io.flotilla.port.Link;
import io.flotilla.port.ResponseHead;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** The body of the request in progress. Only {@link #read} may be called by other threads than the connection's. */
final class IncomingBody implements RequestBody {
  /** What a body needs of its connection. */
  interface Source {
    /** Lets the connection call {@link #feed} now and whenever bytes arrive, as long as {@link #isWanted}. */
    void advance();

    /** Whether the client will send nothing more. */
    boolean hasEnded();
  }

  private record Reading(Consumer<ByteBuffer> consumer, CompletableFuture<Void> result) {}

  private static final byte[] CONTINUE = new ResponseHead(100).encode(true);
  /** Bytes of an unused body that are read before the response is sent. */
  private static final long MAX_DISCARDED_BYTES = 8 << 20;
  /** If an unused body pauses this long, the response is sent. */
  private static final Duration DISCARD_PAUSE = Duration.ofSeconds(1);

  private final Link link;
  private final Source source;
  private final RequestParser parser;
  private final HttpSettings settings;
  private final OptionalLong declaredBytes;
  private Optional<Reading> reading = Optional.empty();
  private boolean owesContinue;
  private boolean hasDeadline;
  /** The rest of the body will never be read. */
  private boolean isBroken;
  private long receivedBytes;

  IncomingBody(HttpRequest head, Link link, Source source, RequestParser parser, HttpSettings settings) {
    this.link = link;
    this.source = source;
    this.parser = parser;
    this.settings = settings;
    declaredBytes = HttpUtil.isTransferEncodingChunked(head) ? OptionalLong.empty() : OptionalLong.of(HttpUtil.getContentLength(head, 0L));
    owesContinue = HttpUtil.is100ContinueExpected(head);
  }

  @Override
  public OptionalLong declaredBytes() {
    return declaredBytes;
  }

  @Override
  public CompletionStage<Void> read(Consumer<ByteBuffer> consumer) {
    Reading wanted = new Reading(consumer, new CompletableFuture<>());
    EventLoop thread = link.channel().eventLoop();
    if (thread.inEventLoop()) {
      begin(wanted);
    } else {
      thread.execute(() -> begin(wanted));
    }
    return wanted.result;
  }

  private void begin(Reading wanted) {
    reading = Optional.of(wanted);
    feed();
    if (!isWanted()) {
      return;
    }
    if (owesContinue) {
      owesContinue = false;
      var _ = link.channel().writeAndFlush(Unpooled.wrappedBuffer(CONTINUE));
    }
    setDeadline(settings.bodyTimeout());
    source.advance();
  }

  private void setDeadline(Duration delay) {
    hasDeadline = true;
    link.setDeadline(delay, () -> fail(new TimeoutException()));
  }

  long receivedBytes() {
    return receivedBytes;
  }

  boolean isWanted() {
    return reading.isPresent();
  }

  /** Passes the bytes that have arrived to the reader, if there is one. */
  void feed() {
    if (!isWanted()) {
      return;
    }
    try {
      parser.readBody(this::pass);
    } catch (RefusedException refused) {
      end().ifPresent(result -> result.completeExceptionally(refused));
      return;
    } catch (IOException malformed) {
      fail(malformed);
      return;
    }
    if (!parser.isInsideBody()) {
      end().ifPresent(result -> result.complete(null));
    } else if (source.hasEnded()) {
      fail(new IOException("the connection has ended after %d bytes".formatted(receivedBytes)));
    }
  }

  private void pass(ByteBuffer bytes) {
    receivedBytes += bytes.remaining();
    reading.orElseThrow().consumer.accept(bytes);
  }

  private void fail(Exception cause) {
    isBroken = true;
    end().ifPresent(result -> result.completeExceptionally(cause));
  }

  private Optional<CompletableFuture<Void>> end() {
    Optional<CompletableFuture<Void>> result = reading.map(Reading::result);
    reading = Optional.empty();
    if (hasDeadline) {
      link.cancelDeadline();
    }
    return result;
  }

  /** Whether the connection is ready for another request. */
  boolean isComplete() {
    return !isBroken && !parser.isInsideBody();
  }

  /**
   * Reads and drops what the route has left, up to a limit, and then runs the action. Most clients read the response only after sending their
   * whole body. An earlier response would close the connection, and the client could lose the response (RFC 9112 §9.6).
   */
  void discardThen(DiscardPace pace, Runnable action) {
    // A client that waits for 100 Continue need not send its body at all.
    boolean isAwaited = !isBroken && !owesContinue && declaredBytes.orElse(0) <= MAX_DISCARDED_BYTES;
    if (isComplete() || !isAwaited) {
      action.run();
      return;
    }
    var _ = pace.awaitTurn(declaredBytes.orElse(settings.maxValueBytes())).thenAcceptAsync(hasTurn -> {
      if (hasTurn) {
        discard(action);
      } else {
        link.closeNow();
        action.run();
      }
    }, link.channel().eventLoop());
  }

  private void discard(Runnable action) {
    long endNanos = System.nanoTime() + settings.bodyTimeout().toNanos();
    var _ = read(_ -> {
      if (receivedBytes > MAX_DISCARDED_BYTES || System.nanoTime() - endNanos > 0) {
        throw Problem.of(Problem.Kind.TOO_LARGE, "the rest of the body is not read").refused();
      }
      setDeadline(DISCARD_PAUSE);
    }).whenComplete((_, _) -> action.run());
    if (isWanted()) {
      setDeadline(DISCARD_PAUSE);
    }
  }
}
