package io.flotilla.bench;

import io.flotilla.work.Pause;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import tools.jackson.databind.JsonNode;

/** Clients that write to some shards, and an operator who moves one shard after the other. */
final class MoveLoad {
  private static final int SHARDS = 8;
  private static final int CLIENTS_PER_SHARD = 2;
  /** Each shard has about 4 MB then, so that a move has something to copy. */
  private static final int KEYS_PER_CLIENT = 2_000;
  private static final Duration WARM_UP = Duration.ofSeconds(20);
  private static final Duration PAUSE = Duration.ofMillis(500);
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private final List<URI> endpoints;
  private final Values values = new Values(1024);
  private volatile boolean isEnding;

  MoveLoad(List<URI> endpoints) {
    this.endpoints = List.copyOf(endpoints);
  }

  MoveTimeline run(int moves) throws IOException, InterruptedException {
    List<String> groups = Cluster.get(endpoints, "/v1/groups").path("groups").valueStream()
        .filter(MoveLoad::storesKeys).map(group -> group.path("id").asString()).toList();
    if (groups.size() < 2) {
      throw new IOException("the cluster has only the group %s for keys, but moves need two: start it with 'up --groups 2'".formatted(groups));
    }
    if (Cluster.get(endpoints, "/v1/balance").path("enabled").asBoolean()) {
      throw new IOException("the cluster would move the same shards by itself: run 'flotilla balance off' first");
    }
    for (int shard = 0; shard < SHARDS; shard++) {
      JsonNode present = shardOf(shard);
      if (!present.path("start").asString().equals(prefix(shard))) {
        Cluster.post(endpoints, "/v1/shards/%s/split".formatted(present.path("id").asString()), "{\"at\":\"%s\"}".formatted(prefix(shard)));
      }
    }
    MoveTimeline timeline = new MoveTimeline(SHARDS);
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int client = 0; client < SHARDS * CLIENTS_PER_SHARD; client++) {
        int number = client;
        clients.execute(() -> write(http, number, timeline));
      }
      try {
        Pause.of(WARM_UP);
        timeline.begin();
        for (int move = 0; move < moves; move++) {
          Pause.of(PAUSE);
          move(move % SHARDS, groups, timeline);
        }
        Pause.of(PAUSE);
      } finally {
        isEnding = true;
      }
    }
    return timeline;
  }

  private static boolean storesKeys(JsonNode group) {
    return group.path("kind").asString().equals("kv");
  }

  private static String prefix(int shard) {
    return "moves-" + shard;
  }

  private JsonNode shardOf(int shard) throws IOException, InterruptedException {
    return Cluster.get(endpoints, "/v1/shards?key=" + prefix(shard)).path("shards").path(0);
  }

  private void move(int number, List<String> groups, MoveTimeline timeline) throws IOException, InterruptedException {
    JsonNode shard = shardOf(number);
    String next = groups.get((groups.indexOf(shard.path("group").asString()) + 1) % groups.size());
    long begun = System.nanoTime();
    Cluster.post(endpoints, "/v1/shards/%s/move".formatted(shard.path("id").asString()), "{\"group\":\"%s\"}".formatted(next));
    timeline.moved(number, begun, System.nanoTime());
  }

  private void write(HttpClient http, int client, MoveTimeline timeline) {
    int shard = client % SHARDS;
    for (int n = 0; !isEnding; n++) {
      URI url = endpoints.get(client % endpoints.size()).resolve("/v1/kv/%s-%d-%d".formatted(prefix(shard), client, n % KEYS_PER_CLIENT));
      try {
        int status = http.send(Cluster.newRequest().uri(url).timeout(LIMIT).PUT(HttpRequest.BodyPublishers.ofByteArray(values.get(n))).build(),
            HttpResponse.BodyHandlers.discarding()).statusCode();
        timeline.written(shard, System.nanoTime(), status == 200);
      } catch (IOException _) {
        timeline.written(shard, System.nanoTime(), false);
      } catch (InterruptedException _) {
        return;
      }
    }
  }
}
