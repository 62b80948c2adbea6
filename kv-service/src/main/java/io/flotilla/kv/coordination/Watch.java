package io.flotilla.kv.coordination;

import io.flotilla.kv.Topic;
import io.flotilla.kv.WatchId;
import io.flotilla.kv.watch.WatchEvent;
import io.flotilla.kv.watch.WatchReply;
import io.flotilla.kv.watch.Watches;
import io.flotilla.text.Printable;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes the events of a topic to a listener, one at a time, until it is closed. It continues by itself after failures of nodes. Thread-safe. */
public final class Watch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Watch.class);
  private static final Duration POLL_LIMIT = Duration.ofSeconds(15);

  private final Watches watches;
  private final Topic topic;
  private final Consumer<WatchEvent> listener;
  private final Executor executor;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private volatile WatchId position;
  private volatile boolean isClosed;

  Watch(Watches watches, Topic topic, WatchId after, Consumer<WatchEvent> listener, Executor executor) {
    this.watches = watches;
    this.topic = topic;
    this.position = after;
    this.listener = listener;
    this.executor = executor;
  }

  /** The listener has handled all events up to this id. */
  public WatchId position() {
    return position;
  }

  /** Completes when the watch is closed. Fails if the listener throws, or with a {@link CoordinationException} if the history is lost. */
  public CompletionStage<Void> ended() {
    return ended.minimalCompletionStage();
  }

  @Override
  public void close() {
    closeOn(Runnable::run);
  }

  /** The watch ends at once, but the callbacks of {@link #ended} run on the executor. */
  void closeOn(Executor callbacks) {
    isClosed = true;
    callbacks.execute(() -> ended.complete(null));
  }

  /** For a watch of a program, which may never look at {@link #ended}. */
  Watch loggingFailure() {
    ended().exceptionally(failure -> {
      LOG.warn("The watch of {} has ended", Printable.line(topic.range().toString()), failure.getCause());
      return null;
    });
    return this;
  }

  void poll() {
    watches.next(topic, position, POLL_LIMIT).thenAcceptAsync(this::onReply, executor).whenComplete((_, failure) -> {
      if (isClosed) {
        return;
      }
      if (failure != null) {
        ended.completeExceptionally(failure);
      } else {
        poll();
      }
    });
  }

  private void onReply(WatchReply reply) {
    WatchReply.Page page = pageOf(reply);
    for (WatchEvent event : page.events()) {
      if (isClosed) {
        return;
      }
      listener.accept(event);
      position = event.id();
    }
    position = page.next();
  }

  static WatchReply.Page pageOf(WatchReply reply) {
    return switch (reply) {
      case WatchReply.Page page -> page;
      case WatchReply.Refused(var reason) -> throw new CoordinationException("cannot watch", reason);
    };
  }
}
