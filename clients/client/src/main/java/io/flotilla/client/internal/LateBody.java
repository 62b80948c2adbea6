package io.flotilla.client.internal;

import java.net.http.HttpRequest;
import java.nio.ByteBuffer;
import java.util.concurrent.Flow;
import java.util.function.Supplier;

/**
 * The body of a request, made only when the connection is ready. {@code HttpClient} cannot write the headers without the
 * length, so a request whose length it has never asked for has not left. Its exceptions prove no such thing: it may
 * repeat a request by itself, and it reports a failed handshake also in the middle of a connection.
 */
final class LateBody implements HttpRequest.BodyPublisher {
  private final Supplier<byte[]> onDeparture;
  private volatile HttpRequest.BodyPublisher bytes = HttpRequest.BodyPublishers.noBody();

  /** {@code onDeparture} runs before each copy of the request. If it throws, that copy is not sent. */
  LateBody(Supplier<byte[]> onDeparture) {
    this.onDeparture = onDeparture;
  }

  @Override
  public long contentLength() {
    byte[] body = onDeparture.get();
    bytes = HttpRequest.BodyPublishers.ofByteArray(body);
    return body.length;
  }

  @Override
  public void subscribe(Flow.Subscriber<? super ByteBuffer> subscriber) {
    bytes.subscribe(subscriber);
  }
}
