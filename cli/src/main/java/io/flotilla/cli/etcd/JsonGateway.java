package io.flotilla.cli.etcd;

import static io.flotilla.cli.common.Json.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.backup.Fields;
import io.flotilla.backup.HeapShare;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A client of one etcd's JSON gateway. */
final class JsonGateway implements AutoCloseable {
  private static final Duration CONNECT_LIMIT = Duration.ofSeconds(10);
  private static final Duration ANSWER_LIMIT = Duration.ofMinutes(2);
  private static final int MAX_ERROR_BYTES = 4096;
  /** Four for each lease in the list of all. */
  private static final int MAX_TOKENS = 2_000_000;
  private static final StreamReadConstraints LIMITS = StreamReadConstraints.builder()
      .maxDocumentLength(HeapShare.BYTES).maxStringLength(HeapShare.BYTES).maxTokenCount(MAX_TOKENS).build();
  private static final JsonMapper RESPONSES = JsonMapper.builder(JsonFactory.builder().streamReadConstraints(LIMITS).build())
      .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();

  /** The response might not fit into the heap. */
  static final class ResponseTooLarge extends IOException {
    private static final long serialVersionUID = 1L;

    private ResponseTooLarge(URI url) {
      super("cannot read the etcd at %s: a response is too large; import the file of 'etcdctl snapshot save' instead".formatted(url));
    }
  }

  record Login(String name, String password) {}

  private final URI url;
  private final HttpClient http;
  private Optional<String> token = Optional.empty();

  JsonGateway(URI url, Optional<SSLContext> tls) {
    this.url = url;
    HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_LIMIT);
    tls.ifPresent(builder::sslContext);
    http = builder.build();
  }

  void logIn(Login login) throws IOException {
    token = Optional.of(call("auth/authenticate", Map.of("name", login.name(), "password", login.password()))
        .path("token").asString());
  }

  /** Returns one response. Byte arrays in the request become base64. */
  JsonNode call(String method, Map<String, ?> request) throws IOException {
    try (JsonParser response = open(method, request)) {
      return next(response);
    }
  }

  /** For the responses of a stream. */
  JsonParser open(String method, Map<String, ?> request) throws IOException {
    HttpRequest.Builder post = HttpRequest.newBuilder(url.resolve("/v3/" + method)).timeout(ANSWER_LIMIT)
        .POST(HttpRequest.BodyPublishers.ofByteArray(JSON.writeValueAsBytes(request)));
    token.ifPresent(known -> post.header("Authorization", known));
    HttpResponse<InputStream> response = send(post.build());
    if (response.statusCode() != HttpURLConnection.HTTP_OK) {
      try (InputStream body = response.body()) {
        throw failure("it returns %d, %s".formatted(response.statusCode(), reasonIn(body.readNBytes(MAX_ERROR_BYTES))));
      } catch (IOException _) { // The errors of etcd 3.4 have trailers, which the JDK's client cannot read.
        throw failure("it returns %d; its log has the reason. With authentication, check --etcd-user and its password"
            .formatted(response.statusCode()));
      }
    }
    try {
      return RESPONSES.createParser(response.body());
    } catch (JacksonIOException broken) { // The parser reads the first bytes to find their encoding.
      throw broken.getCause();
    }
  }

  JsonNode next(JsonParser responses) throws IOException {
    try {
      // The parser stays at the end of the last response, and would read that as an empty one.
      JsonNode response = responses.nextToken() == null ? null : responses.readValueAsTree();
      if (response == null || !(response.has("header") || response.has("result"))) {
        throw failure("its response is not that of etcd's JSON gateway");
      }
      return response;
    } catch (JacksonIOException broken) {
      throw broken.getCause();
    } catch (StreamConstraintsException _) {
      throw new ResponseTooLarge(url);
    } catch (JacksonException _) {
      throw failure("its response is truncated, or is not JSON");
    }
  }

  private HttpResponse<InputStream> send(HttpRequest request) throws IOException {
    try {
      return http.send(request, HttpResponse.BodyHandlers.ofInputStream());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("stopped");
    } catch (SSLHandshakeException untrusted) {
      throw failure("no secure connection (%s); --etcd-cacert specifies the CA certificates to trust"
          .formatted(untrusted.getMessage()));
    } catch (IOException unreachable) {
      throw failure(unreachable instanceof ConnectException
          ? "it refuses the connection, or its host is unknown"
          : unreachable.getMessage());
    }
  }

  private static String reasonIn(byte[] body) {
    String text = new String(body, UTF_8).strip();
    try {
      return Fields.quoted(JSON.readTree(body).path("message").asString(text));
    } catch (JacksonException _) {
      return Fields.quoted(text);
    }
  }

  CommandFailedException failure(String reason) {
    return new CommandFailedException("cannot read the etcd at %s: %s".formatted(url, reason));
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
