package io.flotilla.http.store;

import io.flotilla.http.Answers;
import io.flotilla.http.Call;
import io.flotilla.http.Caller;
import io.flotilla.http.ClientConnection;
import io.flotilla.http.Content;
import io.flotilla.http.Keys;
import io.flotilla.http.Pieces;
import io.flotilla.http.Problem;
import io.flotilla.http.QueryParameters;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import io.flotilla.http.Watchers;
import io.flotilla.kv.Topic;
import io.flotilla.kv.WatchId;
import io.flotilla.kv.watch.WatchReply;
import io.flotilla.kv.watch.Watches;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** {@code /v1/watch}: server-sent events, or a long poll if the request has {@code wait}. */
final class WatchRoutes {
  private static final String EVENT_STREAM = "text/event-stream";
  /** Even with {@code wait=0s}, a watcher that is behind gets this time to fetch the events that exist already. */
  private static final Duration FETCH_TIME = Duration.ofMillis(250);

  private final Watches watches;
  private final Watchers watchers;
  private final WatchMetrics metrics;
  private final EventPages pages = new EventPages();

  WatchRoutes(Watches watches, Watchers watchers, WatchMetrics metrics) {
    this.watches = watches;
    this.watchers = watchers;
    this.metrics = metrics;
  }

  List<Route> routes() {
    return List.of(Route.get("/v1/watch", RequiredPermission.READ, this::watch).asWaiting()
        .withEpilogue(WatchRoutes::keepReconnecting));
  }

  private CompletionStage<Response> watch(Call call) {
    QueryParameters query = call.query("prefix", "key", "lock", "after", "wait");
    Topic topic = topic(query);
    Caller caller = call.caller();
    caller.checkRange("query", topic.range());
    Optional<Duration> wait = query.waitLimit();
    // The header comes first, because a browser adds it to its original URL when it connects again.
    Optional<WatchId> after = call.request().header("Last-Event-ID").map(header -> id("header Last-Event-ID", topic, header))
        .or(() -> query.string("after").map(text -> id("query parameter after", topic, text)));
    return watches.current(topic, after).thenCompose(reply -> {
      if (!(reply instanceof WatchReply.Page now)) {
        return CompletableFuture.completedFuture(answer(call, reply));
      }
      ClientConnection connection = call.request().connection();
      watchers.checkRoom(connection);
      WatchId start = after.orElse(now.next());
      boolean isHead = call.request().method().equals("HEAD");
      if (wait.isEmpty()) {
        return CompletableFuture.completedFuture(stream(isHead ? Pieces.NONE
            : watchers.stream(connection,
                new EventStream(watches, pages, metrics, topic, start, () -> caller.mayStillRead(topic.range())))));
      }
      Duration limit = start.equals(now.next()) ? wait.get() : Collections.max(List.of(wait.get(), FETCH_TIME));
      WatchReply nothing = WatchReply.Page.empty(start);
      return isHead || limit.isZero() ? CompletableFuture.completedFuture(answer(call, nothing))
          : watchers.await(connection, () -> watches.next(topic, start, limit, connection::awaitsResponse), nothing)
              .thenApplyAsync(page -> answer(call, caller.mayStillRead(topic.range()) ? page : nothing)); // Encoding would delay the hub.
    });
  }

  private static Response stream(Pieces events) {
    return Response.of(new Content.Streamed(EVENT_STREAM, events, false));
  }

  /**
   * Turns a passing refusal of a stream into a stream that ends at once. A browser's {@code EventSource} connects again after that, but gives up
   * for good after any status other than 200.
   */
  private static Response keepReconnecting(Call call, Response response) {
    boolean isEventSource = call.request().header("Last-Event-ID").isPresent()
        || call.request().header("Accept").filter(accept -> accept.contains(EVENT_STREAM)).isPresent();
    boolean isLongPoll = ("&" + call.target().query()).contains("&wait=");
    if (response.status() != Problem.Kind.UNAVAILABLE.status || !isEventSource || isLongPoll) {
      return response;
    }
    long seconds = response.header("Retry-After").map(Long::parseLong).orElse(1L);
    String problem = new String(response.bytes(), StandardCharsets.UTF_8); // JSON has no line ends.
    return Response.of(EVENT_STREAM, ": %s\nretry: %d\n\n".formatted(problem, seconds * 1000).getBytes(StandardCharsets.UTF_8));
  }

  private Response answer(Call call, WatchReply reply) {
    metrics.sent(reply);
    return switch (reply) {
      case WatchReply.Page page -> call.reads().counted(Answers.json(CoordinationJson.of(page)));
      case WatchReply.Refused(var reason) -> StoreAnswers.of(reason);
    };
  }

  private static Topic topic(QueryParameters query) {
    List<String> given = Stream.of("prefix", "key", "lock").filter(name -> query.string(name).isPresent()).toList();
    if (given.size() != 1) {
      throw Problem.badRequest("query: must have exactly one of the parameters prefix, key and lock, not %d".formatted(given.size())).refused();
    }
    String name = given.getFirst();
    byte[] utf8 = query.keyBytes(name).orElse(new byte[0]);
    if (name.equals("prefix")) {
      return Topic.prefix(new String(utf8, StandardCharsets.UTF_8));
    }
    String key = Keys.of("query parameter " + name, utf8).toString();
    return name.equals("key") ? Topic.key(key) : Topic.lock(key);
  }

  private static WatchId id(String place, Topic topic, String text) {
    return WatchId.parse(topic, text).orElseThrow(() -> Problem.badRequest("%s: must be an id from a watch of the same prefix, key or lock, not '%s'"
        .formatted(place, text)).refused());
  }
}
