package io.flotilla.scenarios.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.etcd.wire.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * One stream of watchers, with all that each of them has received. Servers may join revisions into responses in
 * different ways.
 */
final class WatchTranscript {
  /** Watchers from this id on are cancelled while their events are on the way. Any number of those may arrive. */
  static final long FIRST_BRIEF_ID = 1_000_000;

  private static final String EMPTY_RANGE = "{'create_request':{'key':'YQ==','range_end':'YQ=='}}";

  private final GrpcClient.OpenCall call;
  private final SortedMap<Long, List<JsonNode>> received = new TreeMap<>();
  /** From their creation until the client cancels them, even if they are compacted. */
  private final Set<Long> open = new LinkedHashSet<>();
  private final Set<Long> heard = new HashSet<>();

  WatchTranscript(GrpcClient client) {
    call = client.open(Method.WATCH);
  }

  /**
   * Sends the requests without a pause, and returns their answers. Some requests get none. So a creation that is always
   * refused follows them, and its answer is the last one.
   */
  List<JsonNode> ask(List<String> requests) {
    requests.forEach(call::send);
    call.send(EMPTY_RANGE);
    List<JsonNode> answers = new ArrayList<>();
    long creations = 1 + requests.stream().filter(request -> request.contains("create_request")).count();
    while (creations > 0) {
      answers.add(nextAnswer());
      creations -= answers.getLast().has("created") ? 1 : 0;
    }
    return answers;
  }

  /** The stream must have a watcher, and none that starts in the future. */
  JsonNode askForProgress() {
    call.send("{'progress_request':{}}");
    return nextAnswer();
  }

  /** Reads until it has what the other one has, or until the server is silent for long. */
  void catchUpWith(WatchTranscript other) {
    Optional<JsonNode> next = Optional.empty();
    do {
      next.ifPresent(this::take);
      next = received.equals(other.received) ? Optional.empty() : call.next(Duration.ofSeconds(20));
    } while (next.isPresent());
  }

  private JsonNode nextAnswer() {
    JsonNode response;
    do {
      response = call.next();
      take(response);
    } while (!itemsOf(response).isEmpty());
    return response;
  }

  private static List<JsonNode> itemsOf(JsonNode response) {
    return response.has("compact_revision") ? List.of(response) : response.path("events").valueStream().toList();
  }

  private void take(JsonNode response) {
    assertThat(response.has("header")).as("%s", response).isTrue();
    long id = response.path("watch_id").asLong();
    List<JsonNode> items = itemsOf(response);
    if (!items.isEmpty()) {
      assertThat(open).as("the watchers before %s", response).contains(id);
      heard.add(id);
      if (id < FIRST_BRIEF_ID) {
        received.computeIfAbsent(id, _ -> new ArrayList<>()).addAll(items);
      }
    } else if (response.has("created") && !response.has("canceled")) {
      open.add(id);
    } else if (response.has("canceled") && !response.has("created")) {
      open.remove(id);
      heard.remove(id);
    }
  }

  /** What has arrived since the last call, by watcher. */
  SortedMap<Long, List<JsonNode>> takeReceived() {
    SortedMap<Long, List<JsonNode>> taken = new TreeMap<>(received);
    received.clear();
    return taken;
  }

  /** All watchers except the first one, which stays. */
  List<Long> laterIds() {
    return open.stream().skip(1).toList();
  }

  /** Those of them that have had no event yet. */
  List<Long> silentIds() {
    return laterIds().stream().filter(id -> !heard.contains(id)).toList();
  }

  void close() {
    call.cancel();
  }
}
