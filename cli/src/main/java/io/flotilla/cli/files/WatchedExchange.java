package io.flotilla.cli.files;

import io.flotilla.text.Printable;
import io.flotilla.text.Quantities;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * One attempt at a request, which fails once no byte has moved for some time. The timeout of the JDK's client does not
 * fit: it ends a slow upload that makes progress, and it does not cover the response's body.
 *
 * <p>A server may answer a request for a range with the whole object. Only the range is then kept, and the transfer ends
 * after it.
 */
final class WatchedExchange {
  private static final String CONTENT_RANGE = "Content-Range";

  private final ByteArrayOutputStream received = new ByteArrayOutputStream();
  private final CompletableFuture<Void> hasRange = new CompletableFuture<>();
  private volatile long movedNanos = System.nanoTime();
  private volatile HttpResponse.ResponseInfo head;
  private long position;

  StoreResponse run(HttpClient http, HttpRequest.Builder signed, StoreRequest request, Duration maxSilence)
      throws IOException, InterruptedException {
    CompletableFuture<HttpResponse<Void>> pending = http.sendAsync(
        signed.method(request.method(), watched(request.body())).build(), info -> onHead(info, request.range()));
    try {
      await(CompletableFuture.anyOf(hasRange, pending), maxSilence);
      if (head == null) { // The JDK's client returns a proxy's 407 without calling the body's handler.
        throw new TunnelRefusal(pending.get().statusCode());
      }
      StoreResponse response = new StoreResponse(head.statusCode(), head.headers(), received.toByteArray());
      if (request.range().isPresent() && response.isOk()) {
        requireRange(request.range().get(), response);
      }
      return response;
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof IOException cause
          ? TunnelRefusal.recognize(cause)
          : new IOException(failed.getCause());
    } finally {
      pending.cancel(true);
    }
  }

  private static void requireRange(ByteRange wanted, StoreResponse response) throws IOException {
    Optional<String> sent = response.headers().firstValue(CONTENT_RANGE);
    if (sent.isPresent() && !wanted.isAnsweredBy(sent.get(), response.body().length)) {
      throw new IOException("the server responded to a request for %s with %s bytes and the range '%s'"
          .formatted(wanted, response.body().length, Printable.line(sent.get())));
    }
  }

  private void await(Future<?> pending, Duration maxSilence) throws IOException, InterruptedException, ExecutionException {
    while (true) {
      long since = movedNanos;
      try {
        pending.get(since + maxSilence.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
        return;
      } catch (TimeoutException _) {
        if (movedNanos == since) {
          throw new HttpTimeoutException("no progress for " + Quantities.time(maxSilence));
        }
      }
    }
  }

  private HttpResponse.BodySubscriber<Void> onHead(HttpResponse.ResponseInfo info, Optional<ByteRange> range) {
    head = info;
    Consumer<byte[]> keep = range.isPresent() && hasWholeObject() ? bytes -> keepRange(range.get(), bytes) : received::writeBytes;
    return HttpResponse.BodySubscribers.ofByteArrayConsumer(bytes -> {
      movedNanos = System.nanoTime();
      bytes.ifPresent(keep);
    });
  }

  private boolean hasWholeObject() {
    return head.statusCode() == HttpURLConnection.HTTP_OK && head.headers().firstValue(CONTENT_RANGE).isEmpty();
  }

  private void keepRange(ByteRange range, byte[] bytes) {
    int from = Math.clamp(range.first() - position, 0, bytes.length);
    int to = Math.clamp(range.last() + 1 - position, 0, bytes.length);
    received.write(bytes, from, to - from);
    position += bytes.length;
    if (to < bytes.length) {
      hasRange.complete(null);
    }
  }

  private HttpRequest.BodyPublisher watched(byte[] body) {
    if (body.length == 0) {
      return HttpRequest.BodyPublishers.noBody();
    }
    return HttpRequest.BodyPublishers.fromPublisher(HttpRequest.BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body) {
      @Override
      public synchronized int read(byte[] target, int from, int length) {
        movedNanos = System.nanoTime();
        return super.read(target, from, length);
      }
    }), body.length);
  }
}
