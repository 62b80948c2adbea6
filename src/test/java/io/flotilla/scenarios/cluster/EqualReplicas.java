package io.flotilla.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.flotilla.http.ApiContract;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Optional;

/** Runs the consistency check of all groups through its routes. */
public final class EqualReplicas {
  private static final ObjectMapper JSON = new ObjectMapper();

  private EqualReplicas() {}

  /** A difference fails at once. A check that fails is repeated, because a replica may still be starting or catching up. */
  public static void assertAt(String url) {
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      URI node = URI.create(url);
      JsonNode groups = complete(http, "GET", node.resolve("/v1/registry")).required("groups");
      assertThat(groups).isNotEmpty();
      for (JsonNode group : groups) {
        JsonNode verdict = complete(http, "POST", node.resolve("/v1/groups/" + group.asText() + "/check"));
        assertThat(verdict.path("outcome").asText()).as("%s", verdict).isEqualTo("equal");
      }
    }
  }

  private static JsonNode complete(HttpClient http, String method, URI url) {
    return Await.value(method + " " + url, () -> {
      HttpResponse<String> answer = send(http, method, url);
      while (answer.statusCode() == 202) {
        answer = send(http, "GET", url.resolve(answer.headers().firstValue("Location").orElseThrow()));
      }
      if (answer.statusCode() != 200) {
        throw new IOException(answer.statusCode() + " " + answer.body());
      }
      return Optional.of(JSON.readTree(answer.body()));
    });
  }

  private static HttpResponse<String> send(HttpClient http, String method, URI url) throws IOException, InterruptedException {
    HttpRequest request = HttpRequest.newBuilder(url).timeout(Await.LIMIT).method(method, HttpRequest.BodyPublishers.noBody()).build();
    return ApiContract.checked(http.send(request, HttpResponse.BodyHandlers.ofString()), "");
  }
}
