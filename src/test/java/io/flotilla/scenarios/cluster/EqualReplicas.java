package io.flotilla.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.http.ApiContract;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Runs the consistency check of all groups through its routes. */
public final class EqualReplicas {
  private static final ObjectMapper JSON = new ObjectMapper();

  private EqualReplicas() {}

  public static void assertAt(NodeProcess node) {
    assertAt(URI.create(node.url()), Path.of(node.data()));
  }

  public static void assertAt(LocalCluster cluster, String id) {
    assertAt(cluster.url(id), cluster.folder().resolve(id));
  }

  /** A difference fails at once. A check that fails is repeated, because a replica may still be starting or catching up. */
  private static void assertAt(URI node, Path data) {
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      JsonNode groups = complete(http, data, "GET", node.resolve("/v1/registry")).required("groups");
      assertThat(groups).isNotEmpty();
      for (JsonNode group : groups) {
        JsonNode verdict = complete(http, data, "POST", node.resolve("/v1/groups/" + group.asString() + "/check"));
        assertThat(verdict.path("outcome").asString()).as("%s", verdict).isEqualTo("equal");
      }
    }
  }

  private static JsonNode complete(HttpClient http, Path data, String method, URI url) {
    return Await.value(method + " " + url, () -> {
      HttpResponse<String> answer = send(http, data, method, url);
      while (answer.statusCode() == 202) {
        answer = send(http, data, "GET", url.resolve(answer.headers().firstValue("Location").orElseThrow()));
      }
      if (answer.statusCode() != 200) {
        throw new IOException(answer.statusCode() + " " + answer.body());
      }
      return Optional.of(JSON.readTree(answer.body()));
    });
  }

  private static HttpResponse<String> send(HttpClient http, Path data, String method, URI url) throws IOException, InterruptedException {
    HttpRequest request = LocalTokens.request(url, data).timeout(Await.LIMIT)
        .method(method, HttpRequest.BodyPublishers.noBody()).build();
    return ApiContract.checked(http.send(request, HttpResponse.BodyHandlers.ofString()), "");
  }
}
