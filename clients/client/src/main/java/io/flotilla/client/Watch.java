package io.flotilla.client;

import io.flotilla.client.internal.Answer;
import io.flotilla.client.internal.Message;
import io.flotilla.client.internal.Request;
import io.flotilla.client.internal.Text;
import io.flotilla.client.internal.Transport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Passes the events of a topic to a listener, one at a time, until it is closed. It continues by itself after failures of
 * nodes, without a gap. It asks for more events only when the listener has handled the earlier ones. Thread-safe.
 */
public final class Watch implements AutoCloseable {
  /** If the node stops in the meantime, events arrive this much later. */
  private static final Duration POLL = Duration.ofSeconds(5);
  private static final Duration RETRY_PAUSE = Duration.ofMillis(100);
  private static final System.Logger LOG = System.getLogger("io.flotilla.client");

  private record Events(List<WatchEvent> events, String next) {
    static Events in(Answer answer) {
      return new Events(answer.body().objects("events").stream().map(WatchEvent::new).toList(), answer.body().string("next"));
    }
  }

  private final Transport transport;
  private final Topic topic;
  private final Consumer<WatchEvent> listener;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final Resources polls = new Resources();
  private volatile String position;

  private Watch(Transport transport, Topic topic, String after, Consumer<WatchEvent> listener) {
    this.transport = transport;
    this.topic = topic;
    this.position = after;
    this.listener = listener;
  }

  /** Checks the permission and the id, and starts a watch. */
  static CompletableFuture<Watch> start(Transport transport, Resources owner, Topic topic, Optional<String> after,
      Consumer<WatchEvent> listener) {
    CompletableFuture<Watch> result = new CompletableFuture<>();
    Futures.continueWith(transport.send(request(topic, after, Duration.ZERO)), result, first -> {
      Watch watch = startAfter(transport, owner, topic, after.orElse(first.next()), listener);
      Futures.whenEnded(watch.ended, (_, failure) -> {
        if (failure != null) {
          LOG.log(System.Logger.Level.WARNING, "The watch of " + topic + " has ended", failure);
        }
      });
      if (!result.complete(watch)) {
        watch.close();
      }
    });
    return result;
  }

  /** The id from which a watch receives all later changes. */
  static CompletableFuture<String> currentId(Transport transport, Topic topic) {
    return transport.send(request(topic, Optional.empty(), Duration.ZERO)).thenApply(Events::next);
  }

  static Watch startAfter(Transport transport, Resources owner, Topic topic, String id, Consumer<WatchEvent> listener) {
    Watch watch = new Watch(transport, topic, id, listener);
    owner.add(watch::close, watch.ended);
    watch.poll();
    return watch;
  }

  private static Request<Events> request(Topic topic, Optional<String> after, Duration wait) {
    Message message = topic.message().withParameter("wait", Text.of(wait));
    return Request.read(wait.isZero() ? "watch.start" : "watch.wait", "watch of " + topic,
        after.map(id -> message.withParameter("after", id)).orElse(message), Events::in).longPoll(wait).oneOfMany();
  }

  /** The listener has handled all events up to this id. A later watch can continue after it, also in another process. */
  public String position() {
    return position;
  }

  /**
   * Completes when the watch or the client is closed. Fails if the listener throws, or with a {@link NotAppliedException} if
   * the history or the permission is lost.
   */
  public CompletionStage<Void> ended() {
    return ended.minimalCompletionStage();
  }

  /** Ends the watch. An event that the listener is handling at this moment is the last one. */
  @Override
  public void close() {
    ended.complete(null);
    polls.close();
  }

  private void poll() {
    if (ended.isDone()) {
      return;
    }
    CompletableFuture<Events> poll = transport.send(request(topic, Optional.of(position), POLL));
    polls.add(() -> poll.cancel(false), poll);
    Futures.whenEnded(poll, (events, failure) -> {
      if (failure == null) {
        transport.tasks().execute(() -> deliver(events));
      } else if (Failures.isPassing(failure)) {
        transport.tasks().after(RETRY_PAUSE.toNanos(), this::poll);
      } else if (!transport.isClosed()) { // The client's close ends this too, without a failure.
        ended.completeExceptionally(failure);
      }
    });
  }

  private void deliver(Events page) {
    try {
      for (WatchEvent event : page.events()) {
        if (ended.isDone() || transport.isClosed()) {
          return;
        }
        listener.accept(event);
        position = event.id();
      }
    } catch (Throwable thrown) { // Also the errors of assertions, and checked exceptions from other languages.
      ended.completeExceptionally(thrown);
      return;
    }
    position = page.next();
    poll();
  }
}
