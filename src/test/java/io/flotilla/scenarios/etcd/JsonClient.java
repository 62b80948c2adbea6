package io.flotilla.scenarios.etcd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.etcd.wire.Method;
import io.flotilla.scenarios.cluster.Await;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A client of the JSON gateway. Its JSON has single quotes. */
public final class JsonClient implements AutoCloseable {
  private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final String url;

  public JsonClient(String url) {
    this.url = url;
  }

  /** {@code headers} has names and values. */
  HttpResponse<String> post(String path, String json, String... headers) {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + path)).timeout(Await.LIMIT)
        .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')));
    return http.sendAsync((headers.length == 0 ? request : request.headers(headers)).build(),
        HttpResponse.BodyHandlers.ofString()).join();
  }

  /**
   * The response, or the error with its status. The errors of etcd 3.4 have trailers, which {@link HttpClient} cannot
   * read.
   */
  JsonNode call(Method method, String json) {
    try {
      HttpURLConnection connection = (HttpURLConnection) URI.create(url + method.jsonPath()).toURL().openConnection();
      connection.setReadTimeout((int) Await.LIMIT.toMillis());
      connection.setDoOutput(true);
      connection.getOutputStream().write(json.replace('\'', '"').getBytes(UTF_8));
      int status = connection.getResponseCode();
      try (InputStream input = status == 200 ? connection.getInputStream() : connection.getErrorStream()) {
        ObjectNode body = (ObjectNode) Messages.parse(new String(input.readAllBytes(), UTF_8));
        return status == 200 ? body : body.put("status", status);
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Returns whether it has succeeded. */
  public boolean put(String key, String value) {
    return call(Method.PUT, "{'key':'%s','value':'%s'}".formatted(Messages.base64(key), Messages.base64(value)))
        .has("header");
  }

  /** Creates and deletes the keys {@code prefix + 0} and so on, as the waiters of a lock do. {@code count} must be a multiple of 100. */
  public void leaveDeletedKeys(String prefix, int count) {
    for (int first = 0; first < count; first += 100) {
      String puts = IntStream.range(first, first + 100)
          .mapToObj(number -> "{'requestPut':{'key':'%s'}}".formatted(Messages.base64(prefix + number))).collect(Collectors.joining(","));
      Await.until("etcd has the keys", () -> call(Method.TXN, "{'success':[%s]}".formatted(puts)).has("header"));
    }
    String range = "{'key':'%s','rangeEnd':'%s'}".formatted(Messages.base64(prefix + "0"), Messages.base64(prefix + ":"));
    Await.until("etcd has deleted the keys", () -> call(Method.DELETE_RANGE, range).has("header"));
  }

  /** Empty also after an error. */
  public Optional<String> get(String key) {
    JsonNode found = call(Method.RANGE, "{'key':'%s'}".formatted(Messages.base64(key))).path("kvs");
    return found.valueStream().findFirst()
        .map(kv -> new String(Base64.getDecoder().decode(kv.path("value").asString()), ISO_8859_1));
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
