package io.flotilla.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.kv.backup.Outline;
import io.flotilla.kv.backup.Restores;
import io.flotilla.terminal.Pause;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Sends the steps of a restore. It repeats each one until it has an answer, for up to a minute. */
final class RestoreApi {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final Duration PAUSE = Duration.ofMillis(200);
  private static final Map<String, String> LINES = Map.of("Content-Type", "application/jsonl");

  private final Endpoints nodes;
  private boolean hasAnswered;

  RestoreApi(Endpoints nodes) {
    this.nodes = nodes;
  }

  Restores.Begun begin(Outline backup) throws IOException, InterruptedException {
    JsonNode begun = send(Request.json("POST", "/v1/restore", Map.of("sha256", backup.sha256(), "time", backup.time().toString(),
        "revision", backup.revision(), "keys", backup.keys(), "largestValueBytes", backup.largestValueBytes(), "parts", backup.parts())));
    return new Restores.Begun(begun.path("id").asLong(), begun.path("loadedKeys").asLong());
  }

  /** Returns the names that the cluster already has with other permissions. */
  List<String> addNames(byte[] lines) throws IOException, InterruptedException {
    return send(new Request("POST", "/v1/restore/names", LINES, lines)).path("differing").valueStream()
        .map(JsonNode::asText).toList();
  }

  void load(long id, byte[] keyLines) throws IOException, InterruptedException {
    send(new Request("POST", "/v1/restore/" + id + "/keys", LINES, keyLines));
  }

  /** Returns the revision at which the groups continue. */
  long finish(long id, long keys) throws IOException, InterruptedException {
    return send(Request.json("POST", "/v1/restore/" + id + "/finish", Map.of("keys", keys))).path("revision").asLong();
  }

  private JsonNode send(Request request) throws IOException, InterruptedException {
    long untilNanos = System.nanoTime() + PATIENCE.toNanos();
    while (true) {
      boolean isLast = System.nanoTime() - untilNanos > 0;
      try {
        Endpoints.Answer answer = nodes.sendToNewer(request);
        hasAnswered = true;
        if (answer.status() < HttpURLConnection.HTTP_UNAVAILABLE || isLast) {
          return Endpoints.ok(answer);
        }
      } catch (IOException silent) {
        if (!hasAnswered || isLast) { // A wrong address must fail at once.
          throw silent;
        }
      }
      Pause.of(PAUSE);
    }
  }
}
