package io.flotilla.cli.backup;

import io.flotilla.backup.calls.KeyCalls;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.cli.common.Retries;
import io.flotilla.kv.backup.Outline;
import io.flotilla.kv.backup.Restores;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Sends the steps of a restore. Each of them is safe to repeat. */
final class RestoreApi implements KeyCalls {
  private static final Map<String, String> LINES = Map.of("Content-Type", "application/jsonl");

  private final Retries nodes;

  RestoreApi(Retries nodes) {
    this.nodes = nodes;
  }

  @Override
  public Optional<String> unfinished() throws IOException {
    Endpoints.Answer answer = nodes.send(Request.get("/v1/restore"));
    return answer.isOk() ? Optional.ofNullable(Endpoints.ok(answer).path("sha256").stringValue(null)) : Optional.empty();
  }

  @Override
  public Restores.Begun begin(Outline backup) throws IOException {
    return begunOf(send(Request.json("POST", "/v1/restore", jsonOf(backup))));
  }

  @Override
  public Optional<Restores.Begun> resume(Outline backup) throws IOException {
    Endpoints.Answer answer = nodes.send(Request.json("POST", "/v1/restore?continue-only=true", jsonOf(backup)));
    return answer.status() == HttpURLConnection.HTTP_CONFLICT ? Optional.empty() : Optional.of(begunOf(Endpoints.ok(answer)));
  }

  private static Map<String, Object> jsonOf(Outline backup) {
    return Map.of("sha256", backup.sha256(), "time", backup.time().toString(),
        "revision", backup.revision(), "keys", backup.keys(), "largestValueBytes", backup.largestValueBytes(),
        "parts", backup.parts());
  }

  private static Restores.Begun begunOf(JsonNode begun) {
    return new Restores.Begun(begun.path("id").asLong(), begun.path("loadedKeys").asLong());
  }

  @Override
  public List<String> addNames(byte[] lines) throws IOException {
    return send(new Request("POST", "/v1/restore/names", LINES, lines)).path("differing").valueStream()
        .map(JsonNode::asString).toList();
  }

  @Override
  public void load(long id, byte[] keyLines) throws IOException {
    send(new Request("POST", "/v1/restore/" + id + "/keys", LINES, keyLines));
  }

  @Override
  public long finish(long id, long keys) throws IOException {
    return send(Request.json("POST", "/v1/restore/" + id + "/finish", Map.of("keys", keys))).path("revision").asLong();
  }

  private JsonNode send(Request request) throws IOException {
    return Endpoints.ok(nodes.send(request));
  }
}
