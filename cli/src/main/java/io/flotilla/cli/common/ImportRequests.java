package io.flotilla.cli.common;

import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** The requests below one path of import routes, etcd's or ZooKeeper's. Each is safe to repeat, and returns the state of the import. */
public final class ImportRequests {
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(50);
  /** After a failure or Ctrl-C, the user must not wait for long. */
  private static final Duration GIVE_UP_LIMIT = Duration.ofSeconds(5);

  private final String path;
  private final Retries nodes;
  private final Retries nodesInHaste;

  public ImportRequests(String path, EndpointOptions options, PrintWriter err) throws IOException {
    Endpoints endpoints = options.open(ANSWER_LIMIT);
    this.path = path;
    this.nodes = new Retries(endpoints, Retries.USUAL_LIMIT, err);
    this.nodesInHaste = new Retries(endpoints.withTimeout(GIVE_UP_LIMIT), GIVE_UP_LIMIT, err);
  }

  /** Fails with the message {@code ifOff} if the cluster does not run the service. */
  public JsonNode state(String ifOff) throws IOException {
    Endpoints.Answer answer = nodes.send(Request.get(path));
    if (answer.status() == HttpURLConnection.HTTP_NOT_FOUND) {
      throw new CommandFailedException(ifOff);
    }
    return Endpoints.ok(answer);
  }

  public JsonNode send(Request request) throws IOException {
    return Endpoints.ok(nodes.send(request));
  }

  /** Sends a page to the attempt's route with this name. */
  public void load(long attempt, String route, long after, byte[] lines) throws IOException {
    String target = "%s/%s/%s?after=%s".formatted(path, attempt, route, after);
    Endpoints.ok(nodes.send(new Request("POST", target, Map.of("Content-Type", "application/octet-stream"), lines)));
  }

  public JsonNode finish(long attempt, Map<String, Object> totals) throws IOException {
    return send(Request.json("POST", "%s/%s/finish".formatted(path, attempt), totals));
  }

  /** Returns whether this attempt is still the latest one. */
  public boolean giveUp(long attempt) throws IOException {
    return Endpoints.ok(nodesInHaste.send(Request.of("DELETE", path + "/" + attempt))).path("attempt").asLong() == attempt;
  }
}
