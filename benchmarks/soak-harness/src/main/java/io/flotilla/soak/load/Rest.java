package io.flotilla.soak.load;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Calls the routes that the thin client lacks, each time at a random node. A status other than 2xx throws. */
final class Rest implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Route route;
  private final HttpClient client;
  private final UUID session = UUID.randomUUID();

  Rest(Route route) throws GeneralSecurityException {
    this.route = route;
    client = route.credentials().certificates().httpClient();
  }

  JsonNode get(String path) throws IOException, InterruptedException {
    return send(requestTo(path));
  }

  /** A retry with the same sequence number takes effect only once. */
  JsonNode post(String path, long sequence, Map<String, Object> body) throws IOException, InterruptedException {
    return send(requestTo(path).header("Content-Type", "application/json")
        .header("Flotilla-Session", session.toString()).header("Flotilla-Sequence", Long.toString(sequence))
        .POST(HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body))));
  }

  @Override
  public void close() {
    client.shutdownNow();
  }

  private HttpRequest.Builder requestTo(String path) {
    String node = route.hosts().get(ThreadLocalRandom.current().nextInt(route.hosts().size())).url();
    return HttpRequest.newBuilder(URI.create(node + path)).timeout(Route.TIMEOUT)
        .header("Authorization", "Bearer " + route.credentials().token());
  }

  private JsonNode send(HttpRequest.Builder request) throws IOException, InterruptedException {
    HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() / 100 != 2) {
      throw new IOException("%s has returned %d: %s".formatted(response.uri(), response.statusCode(), response.body()));
    }
    return JSON.readTree(response.body());
  }
}
