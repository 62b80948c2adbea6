package io.flotilla.scenarios.fairness;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

/** One port with HTTP/1.1. An empty token stands for none. */
record Http(HttpClient client, int port) {
  /** Expects a success, and returns its body. */
  String call(String method, String target, String token, String body) throws IOException, InterruptedException {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + target))
        .timeout(Await.LIMIT).method(method, HttpRequest.BodyPublishers.ofString(body));
    if (!token.isEmpty()) {
      request.header("Authorization", "Bearer " + token).header("Content-Type", "application/json");
    }
    HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).as("%s %.40s: %.300s", method, target, response.body()).isIn(200, 201);
    return response.body();
  }

  String head(String method, String target, String token, int bodyBytes, String... headers) {
    return "%s %s HTTP/1.1\r\nHost: 127.0.0.1:%d\r\n%s%sContent-Length: %d\r\n\r\n".formatted(method, target, port,
        token.isEmpty() ? "" : "Authorization: Bearer " + token + "\r\n", String.join("", headers), bodyBytes);
  }
}
