package io.flotilla.cli.files;

import io.flotilla.cli.common.Quantities;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * One attempt at a request, which fails once no byte has moved for some time. The timeout of the JDK's client does not
 * fit: it ends a slow upload that makes progress, and it does not cover the response's body.
 */
final class WatchedExchange {
  private final ByteArrayOutputStream received = new ByteArrayOutputStream();
  private volatile long movedNanos = System.nanoTime();

  StoreResponse run(HttpClient http, HttpRequest.Builder signed, StoreRequest request, Duration maxSilence)
      throws IOException, InterruptedException {
    Future<HttpResponse<Void>> pending = http.sendAsync(signed.method(request.method(), watched(request.body())).build(),
        HttpResponse.BodyHandlers.ofByteArrayConsumer(this::onReceived));
    try {
      HttpResponse<Void> response = await(pending, maxSilence);
      return new StoreResponse(response.statusCode(), response.headers(), received.toByteArray());
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof IOException cause ? cause : new IOException(failed.getCause());
    } finally {
      pending.cancel(true);
    }
  }

  private <T> T await(Future<T> pending, Duration maxSilence) throws IOException, InterruptedException, ExecutionException {
    while (true) {
      long since = movedNanos;
      try {
        return pending.get(since + maxSilence.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
      } catch (TimeoutException _) {
        if (movedNanos == since) {
          throw new HttpTimeoutException("no progress for " + Quantities.time(maxSilence));
        }
      }
    }
  }

  private void onReceived(Optional<byte[]> bytes) {
    movedNanos = System.nanoTime();
    bytes.ifPresent(received::writeBytes);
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
