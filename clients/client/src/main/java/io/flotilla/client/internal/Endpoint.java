package io.flotilla.client.internal;

import java.time.Duration;
import java.util.Optional;

/** One URL of the cluster. It sends an attempt as a line of a pipeline if it can. Thread-safe. */
final class Endpoint {
  /** A node without pipelines is asked again after this time, because it may have been upgraded. */
  private static final Duration PIPELINE_PAUSE = Duration.ofMinutes(1);

  private final Connections connections;
  private final Callbacks callbacks;
  private final LineQueue lines;
  private volatile long pipelinesFromNanos = System.nanoTime();

  Endpoint(Connections connections, Tasks tasks) {
    this.connections = connections;
    this.callbacks = tasks.callbacks();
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
    Message message = attempt.message();
    Exchange exchange = new Exchange(message, new Exchange.Party() {
      @Override
      public Optional<byte[]> depart() {
        return attempt.depart() ? Optional.of(message.body()) : Optional.empty();
      }

      @Override
      public int onPart(Head head, byte[] body, int length) {
        attempt.markProgress();
        return 0;
      }

      @Override
      public void onEnd(Head head, byte[] body, int length) {
        // No other call waits for this connection, so its thread may run the callbacks, unless it is virtual.
        callbacks.collect(() -> attempt.answer(Answer.of(head, body, length)),
            attempt.isVirtual() ? connections.threads() : Runnable::run);
      }

      @Override
      public void onError(Throwable error) {
        attempt.fail(error);
      }
    });
    connections.send(exchange, attempt.isVirtual());
    attempt.whenWithdrawn(exchange::abort);
  }

  Connections connections() {
    return connections;
  }

  @Override
  public String toString() {
    return connections.url().toString();
  }
}
