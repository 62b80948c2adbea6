package io.flotilla.client.internal;

import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;

/** One URL of the cluster. It sends an attempt as a line of a pipeline if it can. Thread-safe. */
final class Endpoint {
  /** A node without pipelines is asked again after this time, because it may have been upgraded. */
  private static final Duration PIPELINE_PAUSE = Duration.ofMinutes(1);

  private final URI url;
  private final Optional<String> authorization;
  private final Connections connections;
  private final LineQueue lines;
  private volatile long pipelinesFromNanos = System.nanoTime();

  Endpoint(URI url, Optional<String> token, Connections connections, Tasks tasks) {
    this.url = url;
    this.authorization = token.map(text -> "Bearer " + text);
    this.connections = connections;
    this.lines = new LineQueue(this, tasks);
  }

  boolean takesPipelines() {
    return System.nanoTime() - pipelinesFromNanos >= 0;
  }

  void pausePipelines() {
    pipelinesFromNanos = System.nanoTime() + PIPELINE_PAUSE.toNanos();
  }

  void send(Attempt attempt) {
    if (attempt.hasLine() && takesPipelines()) {
      lines.add(attempt);
    } else {
      sendSingly(attempt);
    }
  }

  void sendSingly(Attempt attempt) {
    if (attempt.hasEnded()) {
      return;
    }
    Exchange exchange = new Exchange(new Exchange.Receiver() {
      @Override
      public int onPart(HttpResponse.ResponseInfo head, byte[] body, int length) {
        attempt.markProgress();
        return 0;
      }

      @Override
      public void onEnd(HttpResponse.ResponseInfo head, byte[] body, int length) {
        attempt.answer(Answer.of(head.statusCode(), head.headers(), body, length));
      }

      @Override
      public void onError(Throwable error) {
        attempt.fail(error);
      }
    });
    Message message = attempt.message();
    start(exchange, message, new LateBody(() -> {
      if (!attempt.depart()) {
        throw new CancellationException();
      }
      return message.body();
    }));
    attempt.whenWithdrawn(exchange::abort);
  }

  void start(Exchange exchange, Message message, LateBody body) {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + message.target())).method(message.method(), body);
    message.headers().forEach(request::header);
    authorization.ifPresent(value -> request.header("Authorization", value));
    exchange.start(connections, request.build());
  }

  @Override
  public String toString() {
    return url.toString();
  }
}
