package io.flotilla.scenarios.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.flotilla.etcd.wire.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * One stream of watchers, with all that each of them has received. Servers may join revisions into responses in
 * different ways.
 */
final class WatchTranscript {
  private final GrpcClient.OpenCall call;
  private final SortedMap<Long, List<JsonNode>> received = new TreeMap<>();
  private final SortedSet<Long> open = new TreeSet<>();
  private final Set<Long> heard = new HashSet<>();

  WatchTranscript(GrpcClient client) {
    call = client.open(Method.WATCH);
  }

  /** Sends a creation or a cancellation, and returns its response. */
  JsonNode ask(String request) {
    call.send(request);
    return readUntil(response -> response.has("created")
        || (response.has("canceled") && !response.has("compact_revision")));
  }

  /**
   * Reads until the server promises that no event up to the revision is missing. The stream must have a watcher that
   * stays.
   */
  void readUpTo(long revision) {
    long promised = 0;
    while (promised < revision) {
      call.send("{'progress_request':{}}");
      promised = readUntil(response -> response.path("watch_id").asLong() < 0).path("header").path("revision").asLong();
    }
  }

  /** Reads until it has what the other one has, or until the server is silent for long. */
  void catchUpWith(WatchTranscript other) {
    Optional<JsonNode> next = Optional.empty();
    do {
      next.ifPresent(this::take);
      next = received.equals(other.received) ? Optional.empty() : call.next(Duration.ofSeconds(20));
    } while (next.isPresent());
  }

  private JsonNode readUntil(Predicate<JsonNode> isWanted) {
    JsonNode response;
    do {
      response = call.next();
      take(response);
    } while (!isWanted.test(response));
    return response;
  }

  private void take(JsonNode response) {
    assertThat(response.has("header")).as("%s", response).isTrue();
    long id = response.path("watch_id").asLong();
    List<JsonNode> items = response.has("compact_revision")
        ? List.of(response)
        : response.path("events").valueStream().toList();
    items.forEach(item -> received.computeIfAbsent(id, _ -> new ArrayList<>()).add(item));
    boolean _ = response.has("canceled") ? open.remove(id) : response.has("created") && open.add(id);
    boolean _ = items.isEmpty() ? response.has("canceled") && heard.remove(id) : heard.add(id);
  }

  /** What has arrived since the last call, by watcher. */
  SortedMap<Long, List<JsonNode>> takeReceived() {
    SortedMap<Long, List<JsonNode>> taken = new TreeMap<>(received);
    received.clear();
    return taken;
  }

  List<Long> openIds() {
    return List.copyOf(open);
  }

  /** The watchers that have had no event yet, except the first one. */
  List<Long> silentIds() {
    return open.stream().skip(1).filter(id -> !heard.contains(id)).toList();
  }

  void close() {
    call.cancel();
  }
}
