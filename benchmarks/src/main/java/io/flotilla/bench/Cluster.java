package io.flotilla.bench;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Finds the nodes to which the load is sent, once before it begins. */
final class Cluster {
  /** The header's value for a cluster with access control. */
  static final Optional<String> AUTHORIZATION =
      Optional.ofNullable(System.getenv("FLOTILLA_ACCESS_TOKEN")).filter(token -> !token.isBlank()).map(token -> "Bearer " + token.strip());

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration PATIENCE = Duration.ofSeconds(5);
  private static final Duration PATIENCE_WITH_CHANGES = Duration.ofMinutes(1);

  private Cluster() {}

  /** The URLs of the data nodes that {@code up} started with this data folder. */
  static List<URI> ofFolder(Path data) throws IOException {
    Path nodes = data.resolve("nodes.json");
    if (!Files.exists(nodes)) {
      throw new IOException("no cluster is running in %s (there is no %s): start one with 'up', or use --endpoint".formatted(data, nodes));
    }
    List<URI> urls = new ArrayList<>();
    for (JsonNode node : JSON.readTree(nodes.toFile())) {
      if (!node.path("id").asString().endsWith(".witness")) {
        urls.add(URI.create(node.path("http").asString()));
      }
    }
    return urls;
  }

  /** The URL of the group's leader. */
  static URI leader(List<URI> endpoints, String groupId) throws IOException, InterruptedException {
    String leader = get(endpoints, "/v1/groups/" + groupId).path("leader").asString("");
    for (JsonNode node : get(endpoints, "/v1/cluster").path("nodes")) {
      if (!leader.isEmpty() && node.path("id").asString().equals(leader)) {
        return URI.create(node.path("http").asString());
      }
    }
    throw new IOException("group %s has no known leader: \"%s\"".formatted(groupId, leader));
  }

  /** Host and port of the nodes' actor systems, to which the Java client connects. */
  static List<String> addresses(List<URI> endpoints) throws IOException, InterruptedException {
    List<String> addresses = new ArrayList<>();
    for (JsonNode node : get(endpoints, "/v1/cluster").path("nodes")) {
      String address = node.path("address").asString();
      addresses.add(address.substring(address.indexOf('@') + 1));   // of pekko://flotilla@host:port
    }
    return addresses;
  }

  static HttpRequest.Builder newRequest() {
    HttpRequest.Builder request = HttpRequest.newBuilder();
    AUTHORIZATION.ifPresent(value -> request.header("Authorization", value));
    return request;
  }

  /** Sends the request to each endpoint until one answers. */
  static JsonNode get(List<URI> endpoints, String path) throws IOException, InterruptedException {
    return send(endpoints, path, PATIENCE, newRequest());
  }

  /** Sends JSON to one endpoint after the other until one accepts it. */
  static JsonNode post(List<URI> endpoints, String path, String body) throws IOException, InterruptedException {
    return send(endpoints, path, PATIENCE_WITH_CHANGES,
        newRequest().header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(body)));
  }

  private static JsonNode send(List<URI> endpoints, String path, Duration limit, HttpRequest.Builder request)
      throws IOException, InterruptedException {
    IOException last = new IOException("no endpoint");
    try (HttpClient http = HttpClient.newBuilder().connectTimeout(PATIENCE).build()) {
      for (URI endpoint : endpoints) {
        try {
          HttpResponse<String> response = http.send(request.uri(endpoint.resolve(path)).timeout(limit).build(),
              HttpResponse.BodyHandlers.ofString());
          if (response.statusCode() == 200) {
            return JSON.readTree(response.body());
          }
          last = new IOException("%s%s returned %d: %s".formatted(endpoint, path, response.statusCode(), response.body()));
        } catch (IOException | JacksonException e) {
          last = new IOException("%s%s: %s".formatted(endpoint, path, e), e);
        }
      }
    }
    throw last;
  }
}
