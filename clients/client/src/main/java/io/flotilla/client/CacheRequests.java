package io.flotilla.client;

import io.flotilla.client.internal.Answer;
import io.flotilla.client.internal.MalformedAnswerException;
import io.flotilla.client.internal.Message;
import io.flotilla.client.internal.Request;
import io.flotilla.client.internal.Text;
import io.flotilla.client.internal.Transport;
import io.flotilla.client.internal.cache.CacheServer;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** The requests of one {@link Cache}. Thread-safe. */
final class CacheRequests implements CacheServer<Optional<Entry>> {
  /** After this time an answer is useless, because the hold has expired. */
  static final Duration HOLD_LIMIT = Duration.ofSeconds(2);
  private static final long MAX_TTL_MILLIS = 60_000;
  private static final int ABSENT = 404;

  private final Transport transport;
  private final String prefix;
  private final String subject;
  /** The first request has the whole time limit, because it must find out whether the cache is allowed. */
  private final AtomicBoolean isFirstTake = new AtomicBoolean(true);

  CacheRequests(Transport transport, String prefix) {
    this.transport = transport;
    this.prefix = prefix;
    this.subject = "cache '" + Text.printable(prefix) + "'";
  }

  /** Begins the messages about this cache. */
  String subject() {
    return subject;
  }

  private Message message(String method, UUID hold) {
    return Message.of(method, "/v1/cache/holds/" + hold).withParameter("prefix", prefix);
  }

  @Override
  public Optional<Duration> take(UUID hold) {
    CompletableFuture<Optional<Duration>> ttl =
        transport.send(Request.read("cache.hold", subject, message("POST", hold), CacheRequests::ttlIn).urgent());
    // Otherwise the repetitions for one group without a leader would keep renewing the hold in the other groups.
    return Futures.await(isFirstTake.getAndSet(false) ? ttl
        : ttl.completeOnTimeout(Optional.empty(), HOLD_LIMIT.toMillis(), TimeUnit.MILLISECONDS));
  }

  private static Optional<Duration> ttlIn(Answer answer) {
    if (!answer.body().bool("held")) {
      return Optional.empty();
    }
    long millis = answer.body().number("ttlMillis");
    if (millis < 1 || millis > MAX_TTL_MILLIS) {
      throw new MalformedAnswerException("ttlMillis must be from 1 to " + MAX_TTL_MILLIS + ", not " + millis);
    }
    return Optional.of(Duration.ofMillis(millis));
  }

  @Override
  public boolean awaitWanted(UUID hold, Duration limit) {
    Message poll = message("GET", hold).withParameter("wait", Text.of(limit));
    return Futures.await(transport.send(
        Request.read("cache.wait", subject, poll, answer -> answer.body().bool("wanted")).longPoll(limit)));
  }

  /** An interrupt does not end the wait, because a cache that is closed must still release its hold. */
  @Override
  public void release(UUID hold) {
    Request<Boolean> request = Request.read("cache.release", subject, message("DELETE", hold), answer -> answer.body().bool("released"));
    transport.send(request.releasing())
        .orTimeout(HOLD_LIMIT.toMillis(), TimeUnit.MILLISECONDS).exceptionally(failure -> false).join();
  }

  @Override
  public Optional<Entry> read(String key) {
    return Futures.await(transport.send(Operation.get(key).request(Result::entry)));
  }

  @Override
  public Fill<Optional<Entry>> fill(String key) {
    Message get = Message.of("GET", "/v1/cache/keys").withSegment(Keys.checked(key));
    String name = "get '" + Text.printable(key) + "'";
    return Futures.await(transport.send(Request.read("cache.fill", name, get, answer -> fillOf(key, answer)).expecting(ABSENT)));
  }

  private static Fill<Optional<Entry>> fillOf(String key, Answer answer) {
    if (answer.status() == ABSENT) {
      return new Fill<>(Optional.empty(), 0, true);
    }
    Entry entry = Entry.of(key, answer.body());
    return new Fill<>(Optional.of(entry), entry.value().length, answer.body().bool("cacheable"));
  }
}
